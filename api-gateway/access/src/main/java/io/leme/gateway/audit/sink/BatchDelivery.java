package io.leme.gateway.audit.sink;

import io.leme.common.lifecycle.Waiting;
import io.leme.gateway.telemetry.AuditMetrics;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/// The mode `batch`: a request never waits, and its event is dropped if the buffer is full.
///
/// Threads: a platform thread takes the batches. It writes them itself, or starts a virtual thread
/// for each if the sink takes several at a time.
final class BatchDelivery implements Delivery {
    /// How long a stopping gateway waits for a sink.
    static final Duration FLUSH_LIMIT = Duration.ofSeconds(10);

    private final AuditSink sink;
    private final BatchBuffer buffer;
    private final LostEvents dropped;
    private final LostEvents failed;
    private final Duration flushLimit;
    private final Thread dispatcher =
            Thread.ofPlatform().daemon().name("audit-batches").unstarted(this::dispatch);

    private BatchDelivery(
            AuditSink sink, BatchBuffer buffer, AuditMetrics metrics, Duration flushLimit) {
        this.sink = sink;
        this.buffer = buffer;
        this.dropped = new LostEvents("buffered", metrics);
        this.failed = new LostEvents(sink.plugin(), metrics);
        this.flushLimit = flushLimit;
    }

    static BatchDelivery start(
            AuditSink sink, BatchBuffer buffer, AuditMetrics metrics, Duration flushLimit) {
        var delivery = new BatchDelivery(sink, buffer, metrics, flushLimit);
        delivery.dispatcher.start();
        return delivery;
    }

    @Override
    public boolean deliver(byte[] event) {
        if (!buffer.add(event)) {
            dropped.add(1, "audit buffer queue blocked");
        }
        return true;
    }

    /// Closing the executor waits for the batches, and interrupts them if this thread is.
    private void dispatch() {
        var slots = new Semaphore(sink.maxConcurrentBatches());
        try (ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (List<byte[]> batch = next(slots); !batch.isEmpty(); batch = next(slots)) {
                List<byte[]> taken = batch;
                if (sink.maxConcurrentBatches() == 1) {
                    write(taken, slots);
                } else {
                    writers.execute(() -> write(taken, slots));
                }
            }
        }
    }

    /// Empty at the end.
    private List<byte[]> next(Semaphore slots) {
        try {
            slots.acquire();
            return buffer.take();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private void write(List<byte[]> batch, Semaphore slots) {
        try {
            boolean _ = failed.attempt(sink, batch);
        } finally {
            buffer.release(batch);
            slots.release();
        }
    }

    @Override
    public void close() {
        buffer.close();
        sink.stopRetrying();
        Waiting.unlessInterrupted(() -> dispatcher.join(flushLimit));
        int left = buffer.discard();
        dispatcher.interrupt();
        if (left > 0) {
            failed.add(left, "the gateway has stopped before they were written");
        }
        sink.close();
    }
}
