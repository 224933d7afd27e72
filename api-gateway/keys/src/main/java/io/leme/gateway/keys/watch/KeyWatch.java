package io.leme.gateway.keys.watch;

import io.leme.client.grpc.convert.ByteStringConverter;
import io.leme.client.kv.KeyRange;
import io.leme.wire.rpc.WatchCreateRequest;
import java.util.function.Consumer;

/// One watcher: the events that it wants, and how far it has got.
///
/// Threads: the position is guarded by the lock of [RecentEvents].
public final class KeyWatch {
    /// The position of a watcher that has not been started.
    static final long UNSTARTED = Long.MAX_VALUE;

    private final WatchCreateRequest request;
    private final KeyRange keys;
    private final boolean puts;
    private final boolean deletes;
    private final Consumer<KeyWatch> onBehind;

    /// The first revision that has not been delivered. Unless the watcher is behind, it has also
    /// missed nothing up to the revision of the feed.
    long next = UNSTARTED;

    /// Whether events may be waiting for it.
    boolean behind;

    /// @param request with local keys, of which the first is not empty
    /// @param onBehind is called when events begin to wait, and must not block
    public KeyWatch(WatchCreateRequest request, Consumer<KeyWatch> onBehind) {
        this.request = request;
        this.keys =
                new KeyRange(
                        ByteStringConverter.fromWire(request.getKey()),
                        ByteStringConverter.fromWire(request.getRangeEnd()));
        this.puts = !request.getFiltersList().contains(WatchCreateRequest.FilterType.NOPUT);
        this.deletes = !request.getFiltersList().contains(WatchCreateRequest.FilterType.NODELETE);
        this.onBehind = onBehind;
    }

    public WatchCreateRequest request() {
        return request;
    }

    KeyRange keys() {
        return keys;
    }

    boolean wants(KeyEvent event) {
        return (event.isDelete() ? deletes : puts) && keys.contains(event.key());
    }

    /// Notes that there may be events from a revision on, and none before it.
    void fallBehind(long revision) {
        if (!behind && next != UNSTARTED) {
            next = Math.max(next, revision);
            behind = true;
            onBehind.accept(this);
        }
    }
}
