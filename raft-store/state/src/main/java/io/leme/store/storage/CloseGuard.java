package io.leme.store.storage;

import io.leme.store.base.Ticker;
import java.time.Duration;

/// Keeps a resource, such as native memory, from being closed while it is in use: closing waits
/// until all users have left, and nobody can enter afterwards.
///
/// Threads: any. Entering and leaving are cheap compared with an access to storage.
public final class CloseGuard {
    private final Ticker ticker;
    private final String name;
    private int users;
    private boolean closed;

    /// @param name the resource's name in error messages
    public CloseGuard(String name, Ticker ticker) {
        this.ticker = ticker;
        this.name = name;
    }

    /// @throws IllegalStateException when closed
    public synchronized void enter() {
        if (closed) {
            throw new IllegalStateException(name + " is closed");
        }
        users++;
    }

    /// Enters on behalf of a user that is inside, even while [#close] waits for that user.
    public synchronized void enterAgain() {
        if (users == 0) {
            throw new IllegalStateException(name + " is not in use");
        }
        users++;
    }

    /// Returns false when closed.
    public synchronized boolean tryEnter() {
        if (!closed) {
            users++;
        }
        return !closed;
    }

    public synchronized boolean isClosed() {
        return closed;
    }

    public synchronized void leave() {
        if (users == 0) {
            throw new IllegalStateException(name + " was left more often than entered");
        }
        if (--users == 0) {
            notifyAll();
        }
    }

    /// Refuses new users and waits until all have left. Returns false if already closed.
    ///
    /// @throws StorageException when the resource is still in use after `timeout`; it stays closed
    public synchronized boolean close(Duration timeout) {
        if (closed) {
            return false;
        }
        closed = true;
        awaitNoUsers(ticker.nanos() + timeout.toNanos());
        return true;
    }

    private void awaitNoUsers(long deadlineNanos) {
        boolean interrupted = false;
        while (users > 0) {
            long leftMillis = (deadlineNanos - ticker.nanos()) / 1_000_000;
            if (leftMillis <= 0) {
                throw new StorageException(
                        "%s is still used by %d readers and cannot be closed"
                                .formatted(name, users));
            }
            try {
                wait(leftMillis);
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
