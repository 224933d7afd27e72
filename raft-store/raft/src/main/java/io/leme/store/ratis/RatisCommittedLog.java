package io.leme.store.ratis;

import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.ratis.log.LogTail;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// [CommittedLog] on the files of Ratis.
final class RatisCommittedLog implements CommittedLog {
    private final LogTail tail;
    private final StateMachineBridge bridge;

    RatisCommittedLog(Path segments, StateMachineBridge bridge) {
        this.tail = new LogTail(segments);
        this.bridge = bridge;
    }

    @Override
    public List<CommittedEntry> read(long first, long last, int maxBytes) throws IOException {
        // Files from before a checkpoint are deleted in the background, and may hold entries that
        // were never committed.
        return first <= bridge.replacedIndex() ? List.of() : tail.read(first, last, maxBytes);
    }

    @Override
    public void keepAfter(long index) {
        bridge.keepAfter(index);
    }
}
