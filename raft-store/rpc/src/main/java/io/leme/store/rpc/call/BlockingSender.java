package io.leme.store.rpc.call;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Sends a stream no faster than its client reads it: [#awaitClient] blocks until the client is
/// ready.
///
/// Threads: created on the thread that brings the call; used by one other thread, which may block.
public final class BlockingSender<RespT> {
    private final ServerCallStreamObserver<RespT> observer;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition stateChanged = lock.newCondition();

    public BlockingSender(StreamObserver<RespT> observer) {
        this.observer = (ServerCallStreamObserver<RespT>) observer;
        this.observer.setOnReadyHandler(this::signal);
        this.observer.setOnCancelHandler(this::signal);
    }

    /// Blocks until the client is ready.
    ///
    /// @throws StatusException when the client has disconnected
    public void awaitClient() throws StatusException {
        lock.lock();
        try {
            while (!observer.isReady() && !observer.isCancelled()) {
                stateChanged.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
        if (observer.isCancelled()) {
            throw Status.CANCELLED.asException();
        }
    }

    /// Waits until the client is ready or gone. Returns false if it is neither after `timeout`.
    ///
    /// @throws StatusException when the thread is interrupted
    public boolean awaitReady(Duration timeout) throws StatusException {
        lock.lock();
        try {
            long leftNanos = timeout.toNanos();
            while (!observer.isReady() && !observer.isCancelled()) {
                if (leftNanos <= 0) {
                    return false;
                }
                leftNanos = stateChanged.awaitNanos(leftNanos);
            }
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(interrupted).asException();
        } finally {
            lock.unlock();
        }
    }

    private void signal() {
        lock.lock();
        try {
            stateChanged.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
