package io.leme.store.rpc.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.leme.store.base.BytePool;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.limit.ResponseMemory;
import io.leme.store.watch.EventBatch;
import io.leme.store.watch.WatchMessage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Sends watch messages through gRPC one at a time, for in-process calls. Each message copies its
/// events to the heap, so a large one first reserves that heap in [ResponseMemory]. The reservation
/// ends when the client asks for more, or has had time to take the message.
final class GrpcWatchWriter implements WatchWriter {
    private static final int EVENT_BYTES = 200;
    private static final long HANDOVER_MILLIS = 1000;

    private final ServerCall<?, WatchMessage> call;
    private final ResponseMemory memory;
    private final ScheduledExecutorService timers;
    private Runnable retry = () -> {};
    private Runnable broken = () -> {};
    private volatile ResponseMemory.HeapHold unread = () -> {};
    private volatile boolean lacksHeap;
    private boolean headersSent;
    private boolean refused;

    GrpcWatchWriter(
            ServerCall<?, WatchMessage> call,
            ResponseMemory memory,
            ScheduledExecutorService timers) {
        this.call = call;
        this.memory = memory;
        this.timers = timers;
    }

    /// gRPC notifies the call's listener itself when the client is ready and when the call ends.
    @Override
    public void start(Runnable ready, Runnable broken) {
        this.broken = broken;
        retry =
                () -> {
                    lacksHeap = false;
                    ready.run();
                };
        call.setOnReadyThreshold(READY_BYTES);
    }

    @Override
    public boolean isReady() {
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

    private static long heapBytes(EventBatch events) {
        return events.bytes() + (long) EVENT_BYTES * events.fields().size();
    }

    @Override
    public void send(WatchMessage message) {
        if (refused) {
            return;
        }
        if (!headersSent) {
            headersSent = true;
            call.sendHeaders(new Metadata());
        }
        long bytes = message instanceof WatchMessage.Events events ? heapBytes(events.batch()) : 0;
        boolean large = bytes >= BytePool.SMALL_BYTES;
        if (large) {
            unread = memory.holdHeap(bytes);
            var _ = timers.schedule(unread::close, HANDOVER_MILLIS, TimeUnit.MILLISECONDS);
        }
        try {
            call.sendMessage(message);
        } catch (StoreErrorException noBuffer) {
            // A call of the port that was delayed is served here too.
            refused = true;
            broken.run();
        }
        if (large && call.isReady()) {
            taken();
        }
    }

    @Override
    public void taken() {
        unread.close();
    }

    @Override
    public void flush() {}

    @Override
    public void end(Status status) {
        call.close(status, new Metadata());
    }
}
