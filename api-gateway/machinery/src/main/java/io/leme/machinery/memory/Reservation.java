package io.leme.machinery.memory;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// The memory of one request.
///
/// Threads: one at a time charges it, and one closes it after that. Any may disconnect the client
/// or report its progress.
public final class Reservation implements AutoCloseable {
    /// A large body is parsed, translated and sent on, at the least.
    private static final int FURTHER_COPIES = 3;

    /// Guarded by the pool.
    long bytes;

    /// Empty until the caller is known; guarded by the pool.
    String user = "";

    private final RequestPool pool;
    private final Runnable disconnect;
    private final long openedNanos;
    private volatile boolean open = true;
    private long workspaceBytes;

    /// The part of its bytes that later charges use up first.
    private long spareBytes;

    private volatile long clientSinceNanos;
    private volatile OptionalLong respondedNanos = OptionalLong.empty();

    Reservation(RequestPool pool, Runnable disconnect) {
        this.pool = pool;
        this.disconnect = disconnect;
        this.openedNanos = pool.now();
    }

    public void assignTo(String userName) {
        pool.assign(this, userName);
    }

    /// Adds bytes, after a short wait if necessary.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException TooManyRequests or RequestEntityTooLarge
    public void charge(long more) {
        if (more > spareBytes) {
            pool.charge(this, more - spareBytes);
        }
        spareBytes = Math.max(0, spareBytes - more);
    }

    /// Like [#charge], for a request that is going to grow. It counts as large from now on and
    /// takes the room for its copies at once, so that many can't begin before any can finish.
    public void chargeLarge(long more) {
        long copies = Math.min(FURTHER_COPIES * more, pool.limitBytes() / 4);
        long all = Math.max(more + copies, RequestPool.SMALL_BYTES + 1);
        charge(all);
        spareBytes += all - more;
    }

    /// Adds a few bytes if there is plenty of room. Never waits.
    public boolean tryCharge(long more) {
        return pool.tryCharge(this, more);
    }

    /// Like [#charge], for steps that follow each other: only the largest of them counts.
    public void requireWorkspace(long needed) {
        if (needed > workspaceBytes) {
            charge(needed - workspaceBytes);
            workspaceBytes = needed;
        }
    }

    /// Like [#requireWorkspace] if there is plenty of room. Never waits, and any thread may call it
    /// while the one of the request waits for that.
    public synchronized boolean tryWorkspace(long needed) {
        if (!open || (needed > workspaceBytes && !tryCharge(needed - workspaceBytes))) {
            return false;
        }
        workspaceBytes = Math.max(workspaceBytes, needed);
        return true;
    }

    /// Runs work that keeps nothing of what it is charged for, and takes those charges back.
    <T> T temporarily(Supplier<T> work) {
        long held = pool.bytesOf(this);
        long workspace = workspaceBytes;
        long spare = spareBytes;
        try {
            return work.get();
        } finally {
            pool.settle(this, held);
            workspaceBytes = workspace;
            spareBytes = spare;
        }
    }

    /// Replaces all charges by what the request still holds. Never waits or fails.
    public void settle(long held) {
        workspaceBytes = 0;
        spareBytes = 0;
        pool.settle(this, held);
    }

    /// The request waits for its client from now on, and may be disconnected if that takes long.
    public void awaitClient() {
        clientProgressed();
        pool.awaitClient(this);
    }

    /// Keeps only `held` bytes charged while the client reads the response. Does not block.
    public void awaitReader(long held) {
        settle(held);
        respondedNanos = OptionalLong.of(pool.now());
        awaitClient();
    }

    /// The client has sent or read a part, and the wait restarts.
    public void clientProgressed() {
        clientSinceNanos = pool.now();
    }

    /// Ends [#awaitClient].
    public void clientResponded() {
        pool.clientResponded(this);
    }

    /// Ends the request, which then closes this reservation.
    public void disconnect() {
        disconnect.run();
    }

    /// Like [#disconnect], but spares a request that is still being processed, or whose client
    /// keeps up and will be done soon.
    public void disconnectIfSlow() {
        pool.disconnectIfSlow(this, openedNanos);
    }

    public boolean isOpen() {
        return open;
    }

    @Override
    public synchronized void close() {
        clientResponded();
        settle(0);
        open = false;
    }

    /// Runs long work when few other requests do.
    <T> T inTurn(Supplier<T> work) {
        return pool.inTurn(work);
    }

    /// Whether the client has been reading the response for at least `time`.
    boolean isReadFor(Duration time) {
        return respondedNanos.stream().anyMatch(nanos -> pool.now() - nanos >= time.toNanos());
    }

    long clientSinceNanos() {
        return clientSinceNanos;
    }
}
