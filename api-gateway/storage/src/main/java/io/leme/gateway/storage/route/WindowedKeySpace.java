package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.gateway.storage.keyed.StorageFailure;
import java.util.List;
import java.util.function.LongSupplier;

/// Treats the revisions before a window as compacted, although the store may keep them as history.
/// The ordinary API must not reach them, because the past needs permissions of its own.
public final class WindowedKeySpace extends ForwardingKeySpace {
    private final LongSupplier oldest;

    /// @param oldest the first revision of the window
    public WindowedKeySpace(KeySpace keys, LongSupplier oldest) {
        super(keys);
        this.oldest = oldest;
    }

    @Override
    public Found range(String from, String to, long limit, long revision) {
        if (revision > 0) {
            requireInWindow(revision, from);
        }
        return keys.range(from, to, limit, revision);
    }

    @Override
    public List<Entry> readAll(List<String> wanted, long revision) {
        requireInWindow(revision, wanted.getFirst());
        return keys.readAll(wanted, revision);
    }

    @Override
    public Feed feed(String prefix, long after, Listener listener) {
        requireInWindow(after + 1, prefix);
        return keys.feed(prefix, after, listener);
    }

    /// A window that is ahead of the store is from before a restore, and does not count.
    private void requireInWindow(long revision, String anyKey) {
        long first = oldest.getAsLong();
        if (revision < first && first <= keys.read(anyKey).revision()) {
            throw new StorageFailure(
                    StorageFailure.Kind.COMPACTED, "the revision is before the window of the API");
        }
    }

    @Override
    public KeySpace withoutWindow() {
        return keys;
    }
}
