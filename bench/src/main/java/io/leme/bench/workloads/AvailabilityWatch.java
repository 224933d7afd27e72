package io.leme.bench.workloads;

import io.leme.bench.http.ResponseHandler;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the watch of one Deployment until all of its replicas are available.
final class AvailabilityWatch implements ResponseHandler {
    private static final Pattern AVAILABLE = Pattern.compile("\"availableReplicas\":(\\d+)");
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

    private final int replicas;
    private final StringBuilder unread = new StringBuilder();
    private final CompletableFuture<Long> reached = new CompletableFuture<>();
    private volatile int available;

    AvailabilityWatch(int replicas) {
        this.replicas = replicas;
    }

    @Override
    public void part(ByteBuf piece) {
        unread.append(piece.toString(StandardCharsets.ISO_8859_1));
        int complete = unread.lastIndexOf("\n") + 1;
        for (Matcher found = AVAILABLE.matcher(unread).region(0, complete); found.find(); ) {
            available = Integer.parseInt(found.group(1));
        }
        unread.delete(0, complete);
        if (available == replicas) {
            reached.complete(System.nanoTime());
        }
    }

    @Override
    public void ended(int status) {
        failed(new IOException("the watch ended with status " + status));
    }

    @Override
    public void failed(Throwable cause) {
        reached.completeExceptionally(cause);
    }

    /// @param progress receives the number of available replicas every few seconds
    /// @return the value of [System#nanoTime] when the last replica was reported
    long await(IntConsumer progress) throws IOException, InterruptedException {
        while (true) {
            try {
                return reached.get(PROGRESS_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                progress.accept(available);
            } catch (ExecutionException failure) {
                throw new IOException(
                        "only %d of %d replicas became available".formatted(available, replicas),
                        failure.getCause());
            }
        }
    }
}
