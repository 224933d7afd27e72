package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.base.BytePool;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.watch.EventBatch;
import io.leme.store.watch.WatchMessage;
import java.io.InputStream;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends watch messages through gRPC one at a time, for in-process calls. Each message copies its
/// events to the heap, so a large one first reserves that heap in [ResponseMemory]. The reservation
/// ends when the client asks for more, or has had time to take the message. A gateway accounts for
/// the messages of a key space itself, so that stalled tenants hold up nobody here.
final class GrpcWatchWriter implements WatchWriter {
    private static final int EVENT_BYTES = 200;
    private static final long HANDOVER_MILLIS = 1000;

    private final ServerCall<?, InputStream> call;
    private final WatchResponseMarshaller frames;
    private final boolean relayed;
    private final ResponseMemory memory;
    private final ScheduledExecutorService timers;
    private Runnable retry = () -> {};
    private Runnable broken = () -> {};
    private volatile ResponseMemory.HeapHold unread = () -> {};
    private volatile boolean lacksHeap;

    /// Whether the hub waits for the client. gRPC reports readiness after each message, and passing
    /// that on would wake the hub's thread each time.
    private volatile boolean awaited;

    private Runnable ready = () -> {};
    private @Nullable Metadata unsentHeaders;
    private boolean refused;

    GrpcWatchWriter(
            ServerCall<?, InputStream> call,
            WatchResponseMarshaller frames,
            boolean relayed,
            ResponseMemory memory,
            ScheduledExecutorService timers) {
        this.call = call;
        this.frames = frames;
        this.relayed = relayed;
        this.memory = memory;
        this.timers = timers;
    }

    /// gRPC notifies the call's listener itself when the client is ready and when the call ends.
    @Override
    public void start(Metadata headers, Runnable ready, Runnable broken) {
        this.unsentHeaders = headers;
        this.ready = ready;
        this.broken = broken;
        retry =
                () -> {
                    lacksHeap = false;
                    ready.run();
                };
        call.setOnReadyThreshold(READY_BYTES);
        if (relayed) {
            // A gateway sends its first request only after it has got the headers.
            sendHeaders();
        }
    }

    private void sendHeaders() {
        if (unsentHeaders != null) {
            call.sendHeaders(unsentHeaders);
            unsentHeaders = null;
        }
    }

    @Override
    public boolean isReady() {
        if (call.isReady()) {
            return !lacksHeap;
        }
        awaited = true;
        // The client may have become ready before that was noted.
        return !lacksHeap && call.isReady();
    }

    @Override
    public boolean hasRoomFor(EventBatch events) {
        if (heapBytes(events) < BytePool.SMALL_BYTES) {
            return true;
        }
        // Set first, because the retry may run at once.
        lacksHeap = true;
        if (!memory.hasHeap(retry)) {
            return false;
        }
        lacksHeap = false;
        return true;
    }

    private long heapBytes(EventBatch events) {
        return relayed ? 0 : events.bytes() + (long) EVENT_BYTES * events.fields().size();
    }

    @Override
    public void send(WatchMessage message) {
        if (refused) {
            return;
        }
        sendHeaders();
        long bytes = message instanceof WatchMessage.Events events ? heapBytes(events.batch()) : 0;
        boolean large = bytes >= BytePool.SMALL_BYTES;
        if (large) {
            unread = memory.holdHeap(bytes);
            var _ = timers.schedule(unread::close, HANDOVER_MILLIS, TimeUnit.MILLISECONDS);
        }
        try {
            call.sendMessage(frames.stream(message));
        } catch (StoreErrorException noBuffer) {
            // A call of the port that was delayed is served here too.
            refused = true;
            broken.run();
        }
        if (large && call.isReady()) {
            unread.close();
        }
    }

    @Override
    public void onReady() {
        unread.close();
        if (awaited) {
            awaited = false;
            ready.run();
        }
    }

    @Override
    public void flush() {}

    @Override
    public void end(Status status) {
        call.close(status, new Metadata());
    }
}
