package io.leme.store.conformance.differential.step;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/// What the run knows of the servers' state, taken from etcd's answers. The generator aims by it.
public final class Known {
    private long revision = 1;
    private long compacted;
    private final List<List<Long>> watchIds = new ArrayList<>();

    public Known(int streams) {
        for (int i = 0; i < streams; i++) {
            watchIds.add(new ArrayList<>());
        }
    }

    public long revision() {
        return revision;
    }

    public long compacted() {
        return compacted;
    }

    public void sawRevision(long seen) {
        revision = Math.max(revision, seen);
    }

    public void sawCompaction(long seen) {
        compacted = Math.max(compacted, seen);
    }

    public List<Long> watchIds(int stream) {
        return watchIds.get(stream);
    }

    int watchers() {
        return watchIds.stream().mapToInt(List::size).sum();
    }

    public int streams() {
        return watchIds.size();
    }

    static ByteString bytes(String text) {
        return ByteString.copyFrom(text, java.nio.charset.StandardCharsets.ISO_8859_1);
    }
}
