package io.leme.gateway.registry;

import io.leme.gateway.storage.ObjectWatch;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Keeps a watch of one resource open for as long as the gateway runs, on a thread of its own.
/// Whenever the watch ends or fails, a new one is opened after a pause. Objects come in the version
/// in which they are stored.
public final class ResourceReflector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceReflector.class);

    private final Resource resource;
    private final ListOptions options;
    private final Pauses pauses;
    private final WatchHandler handler;
    private final Thread thread;

    private volatile @Nullable ObjectWatch watch;
    private volatile boolean closed;

    /// The pauses before the next watch, after the last one has ended or failed. The time that a
    /// watch has lasted counts towards the first.
    public record Pauses(Duration afterEnd, Duration afterFailure) {}

    /// Handles the signals of one watch; returns when it has ended.
    @FunctionalInterface
    public interface WatchHandler {
        void handle(ObjectWatch open) throws InterruptedException;
    }

    /// @param options options of each watch
    public ResourceReflector(
            Resource resource,
            ListOptions options,
            Pauses pauses,
            String thread,
            WatchHandler handler) {
        this.resource = resource;
        this.options = options;
        this.pauses = pauses;
        this.handler = handler;
        this.thread = Thread.ofVirtual().name(thread).unstarted(this::watchRepeatedly);
    }

    public void start() {
        thread.start();
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        ObjectWatch open = watch;
        if (open != null) {
            open.close();
        }
    }

    private void watchRepeatedly() {
        while (!closed) {
            try {
                var afterEnd = new WaitLimit(pauses.afterEnd());
                Thread.sleep(watchOnce() ? afterEnd.left() : pauses.afterFailure());
            } catch (InterruptedException stopped) {
                closed = true;
            }
        }
    }

    /// Returns false when the watch failed.
    private boolean watchOnce() throws InterruptedException {
        try (ObjectWatch open = resource.watchStored("", options)) {
            watch = open;
            handler.handle(open);
            return true;
        } catch (ApiException failure) {
            // That is the answer for as long as an index is being built.
            LOG.atLevel(failure.is(StatusReason.TOO_MANY_REQUESTS) ? Level.DEBUG : Level.INFO)
                    .log("Can't watch {}, will retry: {}", name(), failure.status().message());
        } catch (RuntimeException broken) {
            if (!closed) {
                LOG.warn("Watching {} failed, will retry.", name(), broken);
            }
        }
        return false;
    }

    private String name() {
        return resource.definition().resource().groupResource().toString();
    }
}
