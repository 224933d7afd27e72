package io.leme.common.lifecycle;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Closes the registered resources in reverse order, even when some of them fail to close. A
/// resource that is added after `close` is closed at once.
///
/// Threads: any thread may add and close. `close` returns when everything is closed.
public final class Closer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Closer.class);

    private final Deque<Part> parts = new ConcurrentLinkedDeque<>();
    private final ReentrantLock closing = new ReentrantLock();
    private volatile boolean closed;

    private record Part(String name, AutoCloseable resource) {}

    /// Registers a resource under the name of its class, and returns it.
    public <R extends AutoCloseable> R add(R resource) {
        return add(resource.getClass().getSimpleName(), resource);
    }

    /// @param name what the log calls the resource if it fails to close
    public <R extends AutoCloseable> R add(String name, R resource) {
        parts.push(new Part(name, resource));
        if (closed) {
            close();
        }
        return resource;
    }

    public boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        closing.lock();
        try {
            for (Part part = parts.poll(); part != null; part = parts.poll()) {
                close(part);
            }
        } finally {
            closing.unlock();
        }
    }

    private static void close(Part part) {
        try {
            part.resource.close();
        } catch (Exception e) {
            LOG.warn("closing the {} failed: {}", part.name, e.toString());
        }
    }
}
