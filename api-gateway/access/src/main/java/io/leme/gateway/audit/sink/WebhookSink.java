package io.leme.gateway.audit.sink;

import io.leme.gateway.webhook.WebhookCallException;
import io.leme.gateway.webhook.WebhookClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// Posts events as an `EventList`. Like kube-apiserver it makes five attempts, whatever the
/// failure, with pauses that grow by half.
public final class WebhookSink implements AuditSink {
    private static final byte[] HEAD =
            bytes(
                    "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\","
                            + "\"metadata\":{},\"items\":[");
    private static final byte[] COMMA = bytes(",");
    private static final byte[] TAIL = bytes("]}\n");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_ATTEMPTS = 5;
    private static final double GROWTH = 1.5;
    private static final double JITTER = 0.2;
    private static final int MAX_CONCURRENT_BATCHES = 16;

    /// In the blocking modes, events are sent before the limit of concurrent requests applies.
    private static final int MAX_CALLS = 256;

    private final WebhookClient client;
    private final Duration initialBackoff;
    private final Semaphore calls = new Semaphore(MAX_CALLS);
    private final CountDownLatch stopping = new CountDownLatch(1);

    public WebhookSink(WebhookClient client, Duration initialBackoff) {
        this.client = client;
        this.initialBackoff = initialBackoff;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public String plugin() {
        return "webhook";
    }

    @Override
    public int maxConcurrentBatches() {
        return MAX_CONCURRENT_BATCHES;
    }

    @Override
    public void write(List<byte[]> events) throws IOException, InterruptedException {
        if (!calls.tryAcquire(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("too many events are waiting for the webhook");
        }
        try {
            post(list(events));
        } catch (WebhookCallException failure) {
            throw new IOException(failure.getMessage(), failure);
        } finally {
            calls.release();
        }
    }

    private void post(List<byte[]> list) throws WebhookCallException, InterruptedException {
        double pauseNanos = (double) initialBackoff.toNanos();
        for (int attempt = 1; ; attempt++) {
            boolean last = attempt == MAX_ATTEMPTS || stopping.getCount() == 0;
            try {
                client.deliver(list, TIMEOUT);
                return;
            } catch (WebhookCallException failure) {
                if (last) {
                    throw failure;
                }
            }
            double stretch = 1 + ThreadLocalRandom.current().nextDouble(JITTER);
            boolean _ = stopping.await((long) (pauseNanos * stretch), TimeUnit.NANOSECONDS);
            pauseNanos *= GROWTH;
        }
    }

    /// The events are not joined, so that a batch is in memory only once.
    private static List<byte[]> list(List<byte[]> events) {
        List<byte[]> parts = new ArrayList<>(List.of(HEAD));
        for (byte[] event : events) {
            if (parts.size() > 1) {
                parts.add(COMMA);
            }
            parts.add(event);
        }
        parts.add(TAIL);
        return parts;
    }

    @Override
    public void stopRetrying() {
        stopping.countDown();
    }
}
