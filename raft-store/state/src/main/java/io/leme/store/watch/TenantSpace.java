package io.leme.store.watch;

import io.leme.common.space.LeaseRotation;
import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.KeySink;
import java.util.Arrays;

/// A key space as its tenant sees it: keys without its prefix, and lease IDs without its offset.
/// Spaces with the same prefix are equal, so that their watchers share encoded events.
///
/// Threads: any.
public final class TenantSpace {
    private final ReadViewSource views;
    private final KeyInterval keys;
    private final Bytes offsetKey;
    private volatile Offset offset = new Offset(-1, 0);

    /// The offset is written before the first lease, so it holds for all events up to `readAt`.
    ///
    /// @param value negative if there is none
    private record Offset(long value, long readAt) {}

    TenantSpace(Bytes prefix, ReadViewSource views) {
        this.views = views;
        this.keys = KeyInterval.ofPrefix(Bytes.utf8(prefix.toUtf8() + "k/"));
        this.offsetKey = Bytes.utf8(prefix.toUtf8() + "offset");
    }

    /// Whether a range lies within this space's application keys.
    public boolean covers(KeyInterval range) {
        return keys.contains(range.from())
                && !range.isOpenEnded()
                && range.end().compareTo(keys.end()) <= 0;
    }

    Event local(Event stored) {
        long revision = stored.kv().modRevision();
        return new Event(
                stored.kind(),
                local(stored.kv(), revision),
                stored.previous().map(kv -> local(kv, revision)));
    }

    /// Passes the keys of a range of `view` on to `sink` as the tenant sees them.
    public KeySink local(ReadView view, KeySink sink) {
        readOffset(view);
        return (key, value, create, mod, version, lease) ->
                sink.take(
                        local(key),
                        value,
                        create,
                        mod,
                        version,
                        lease == 0 ? 0 : localLease(lease, view.revision()));
    }

    private Bytes local(Bytes stored) {
        byte[] key = stored.unsafeArray();
        return Bytes.wrap(Arrays.copyOfRange(key, keys.from().length(), key.length));
    }

    private VersionedKeyValue local(VersionedKeyValue kv, long revision) {
        return new VersionedKeyValue(
                local(kv.key()),
                kv.value(),
                kv.createRevision(),
                kv.modRevision(),
                kv.version(),
                kv.lease() == 0 ? 0 : localLease(kv.lease(), revision));
    }

    /// A space that is being removed may have lost its offset. A stored ID would reveal it.
    private long localLease(long stored, long revision) {
        if (offset.readAt < revision) {
            try (ReadView view = views.open()) {
                readOffset(view);
            }
        }
        long known = offset.value;
        return known < 0 ? 0 : LeaseRotation.rotate(stored, -known);
    }

    /// A thread that has a view calls this before it translates that view's events. It must not
    /// open a second one, because the next state waits for the first to be closed.
    void readOffset(ReadView view) {
        if (offset.readAt < view.revision()) {
            keep(
                    new Offset(
                            view.value(offsetKey).map(TenantSpace::parse).orElse(-1L),
                            view.revision()));
        }
    }

    private synchronized void keep(Offset read) {
        if (read.readAt > offset.readAt) {
            offset = read;
        }
    }

    private static long parse(Bytes value) {
        try {
            return Long.parseLong(value.toUtf8());
        } catch (NumberFormatException overwritten) {
            return -1;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TenantSpace space && offsetKey.equals(space.offsetKey);
    }

    @Override
    public int hashCode() {
        return offsetKey.hashCode();
    }
}
