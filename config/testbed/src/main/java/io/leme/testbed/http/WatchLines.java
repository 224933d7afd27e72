package io.leme.testbed.http;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Queues the events of a JSON watch, one per line, for a thread that waits for them.
public final class WatchLines implements ResponseHandler {
    private final StringBuilder unread = new StringBuilder();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private volatile String end = "";

    /// Consumes events until one matches.
    ///
    /// @return false if none has in that time
    /// @throws IOException if the watch has ended
    public boolean await(Predicate<String> wanted, Duration longest)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + longest.toNanos();
        while (end.isEmpty() || !lines.isEmpty()) {
            String line = lines.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null || wanted.test(line)) {
                return line != null;
            }
        }
        throw new IOException("the watch ended: " + end);
    }

    @Override
    public void part(ByteBuf piece) {
        unread.append(piece.toString(StandardCharsets.ISO_8859_1));
        for (int at = unread.indexOf("\n"); at >= 0; at = unread.indexOf("\n")) {
            lines.add(unread.substring(0, at));
            unread.delete(0, at + 1);
        }
    }

    @Override
    public void ended(int status) {
        failed(new IOException("status " + status));
    }

    @Override
    public void failed(Throwable cause) {
        end = cause.toString();
        // Wakes the waiting thread.
        lines.add("");
    }
}
