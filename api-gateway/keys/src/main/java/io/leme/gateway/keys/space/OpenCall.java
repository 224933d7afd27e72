package io.leme.gateway.keys.space;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.clock.WaitLimit;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.rpc.ResponseHeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A call that stays open: a stream, or a wait for a lock. It ends within seconds when its caller
/// loses a right or its namespace ends, and takes no processor time while it waits.
///
/// Threads: one runs it. Any may wake, fail or close it.
public final class OpenCall implements AutoCloseable {
    /// Its thread, and the state of its HTTP stream.
    static final long BYTES = 16 * 1024;

    /// Below the shortest time to live of a lease.
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /// Two writes may wait for a client. Larger ones are charged to the request.
    private static final long SMALL_WRITE_BYTES = BYTES / 2;

    private static final int ATTEMPTS_TO_GROW = 10;
    private static final Duration REOPENING_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_REOPENING = Duration.ofSeconds(10);

    private final NamespaceKeys keys;
    private final KeyCaller caller;
    private final Optional<Reservation> memory = RequestMemory.current();
    private final Semaphore signal = new Semaphore(0);
    private volatile Runnable onWake = this::signal;
    private volatile @Nullable ApiException failure;
    private volatile boolean outlastsOutages;
    private @Nullable KeyWatchStream stream;

    /// How often the store had gone back when this call's first stream started; -1 before that.
    private final AtomicInteger rewinds = new AtomicInteger(-1);

    private boolean charged;
    private long renewed;

    private @Nullable Thread runner;
    private boolean closed;

    /// The work of a call.
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    OpenCall(NamespaceKeys keys, KeyCaller caller) {
        this.keys = keys;
        this.caller = caller;
    }

    public NamespaceKeys keys() {
        return keys;
    }

    public KeyCaller caller() {
        return caller;
    }

    public long now() {
        return keys.context().nanoTime().getAsLong();
    }

    /// Does the work on this thread, which [#close] interrupts meanwhile, and closes the call.
    public <T> T run(Work<T> work) {
        synchronized (this) {
            runner = Thread.currentThread();
            if (closed) {
                runner.interrupt();
            }
        }
        try {
            Supplier<T> unchecked =
                    () -> {
                        try {
                            return work.run();
                        } catch (InterruptedException _) {
                            throw KeyErrors.interrupted();
                        }
                    };
            return memory.isPresent()
                    ? RequestMemory.with(memory.get(), unchecked)
                    : unchecked.get();
        } finally {
            synchronized (this) {
                runner = null;
            }
            boolean _ = Thread.interrupted();
            close();
        }
    }

    /// Does a step before the call is run, and closes the call if that fails.
    public <T> T closeOnFailure(Work<T> step) {
        boolean done = false;
        try {
            T result = step.run();
            done = true;
            return result;
        } catch (InterruptedException _) {
            throw KeyErrors.interrupted();
        } finally {
            if (!done) {
                close();
            }
        }
    }

    /// Renews a lease after each [#await], because its client can't while it waits for this call.
    public void renewWhileOpen(long lease) {
        renewed = lease;
    }

    /// @throws ApiException if the call has to end
    public void check() {
        ApiException reason = failure;
        if (reason != null) {
            throw reason;
        }
    }

    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /// Ends the call at its next [#check], and its stream of the store at once.
    public synchronized void fail(ApiException reason) {
        if (failure == null) {
            failure = reason;
            if (stream != null) {
                stream.cancel();
            }
            wake();
        }
    }

    /// Keeps the call open while its rights can't be confirmed. It must then confirm them itself
    /// before it does or shows anything.
    void outlastOutages() {
        outlastsOutages = true;
    }

    void unconfirmed(ApiException refusal) {
        if (!outlastsOutages || !Cleanup.isPassing(refusal)) {
            fail(refusal);
        }
    }

    /// Opens a stream of the store in the place of the last one, for a call that has read its
    /// namespace linearizably.
    ///
    /// @param header names the cluster and the member in the responses
    public KeyWatchStream watch(ResponseHeader header) {
        return open(header, true);
    }

    private synchronized KeyWatchStream open(ResponseHeader header, boolean confirmed) {
        check();
        closeStream();
        stream = new KeyWatchStream(this, header, confirmed);
        return stream;
    }

    /// Like [#watch] for any call, and without a round of the quorum: the stream stops after its
    /// first response until [KeyWatchStream#confirmNamespace].
    ///
    /// Tries for some seconds until a stream starts. The store may answer reads and yet refuse one:
    /// when a member stops, or only one of the connections to it is back.
    ///
    /// @throws ApiException NotFound if the answering member knows that the namespace has ended
    public KeyWatchStream startWatch(ResponseHeader header) throws InterruptedException {
        var limit = new WaitLimit(LONGEST_REOPENING);
        while (true) {
            KeyWatchStream opened = open(header, false);
            keys.guard().requireExistingLocally();
            if (opened.awaitStart(limit)) {
                return opened;
            }
            if (limit.isOver()) {
                opened.check();
                throw ApiErrors.retryLater("the store has not started the stream");
            }
            Thread.sleep(REOPENING_PAUSE);
        }
    }

    /// Checks with a linearizable read that the namespace exists, and ends the call if not.
    ///
    /// @return the revision of the store
    public long confirmNamespace() {
        try {
            return keys.revision();
        } catch (ApiException failure) {
            if (keys.isEnded()) {
                keys.end();
            }
            check();
            throw failure;
        }
    }

    /// Whether a new stream has the same history as the earlier ones of this call.
    boolean continuesAfter(int rewindsOfStore) {
        return rewinds.compareAndSet(-1, rewindsOfStore) || rewinds.get() == rewindsOfStore;
    }

    /// Sets the callback that [#wake] runs, for a call without a thread. It must not block.
    public void onWake(Runnable ready) {
        onWake = ready;
    }

    public void wake() {
        onWake.run();
    }

    private void signal() {
        if (signal.availablePermits() == 0) {
            signal.release();
        }
    }

    /// Waits until the call is woken, and perhaps not as long.
    public void await(Duration longest) throws InterruptedException {
        check();
        long nanos = Math.min(longest.toNanos(), renewed == 0 ? Long.MAX_VALUE : PAUSE.toNanos());
        boolean _ = signal.tryAcquire(nanos, TimeUnit.NANOSECONDS);
        check();
        if (renewed != 0) {
            Cleanup.attempt("renew the lease of a waiter", () -> keys.leases().keepAlive(renewed));
        }
    }

    public void await() throws InterruptedException {
        await(Duration.ofNanos(Long.MAX_VALUE));
    }

    /// An empty reservation of the caller, which disconnects its client when that stalls.
    Reservation newReservation() {
        Reservation more =
                keys.context()
                        .store()
                        .memory()
                        .requests()
                        .open(() -> memory.ifPresent(Reservation::disconnect));
        more.assignTo(caller.exchange().user().name());
        return more;
    }

    /// Sends messages and empties the list. A client that does not read large ones is disconnected
    /// when others need the memory.
    public void send(Reply.Sink sink, List<Message> messages) throws InterruptedException {
        check();
        int bytes = Message.size(messages);
        boolean large = bytes > SMALL_WRITE_BYTES && memory.isPresent();
        if (large) {
            reserve(2L * bytes);
            memory.orElseThrow().awaitClient();
        }
        // The second write returns when the first has been consumed.
        if (bytes > 0 && !(sink.write(messages) && (!large || sink.write(List.of())))) {
            throw new InterruptedException("the client has disconnected");
        }
        messages.clear();

        releaseMemory();
    }

    /// Reserves memory until the next [#send] has ended. It waits for as long as that takes,
    /// because the client would only come back for the same events. A call that already holds
    /// memory gives up after a while, because such calls could wait for each other.
    public void reserve(long bytes) throws InterruptedException {
        boolean holds = charged;
        for (int attempt = 1; bytes > BYTES && memory.isPresent(); attempt++) {
            try {
                charged = true;
                memory.get().requireWorkspace(bytes);
                return;
            } catch (ApiException refused) {
                if (refused.is(StatusReason.REQUEST_ENTITY_TOO_LARGE)) {
                    // A watcher that resumed would meet the same events again.
                    throw ApiErrors.expired(
                            "the next events are too large for the gateway; list the keys again");
                }
                refused.throwUnless(StatusReason.TOO_MANY_REQUESTS);
                if (holds && attempt == ATTEMPTS_TO_GROW) {
                    throw refused;
                }
                Thread.sleep(PAUSE);
                check();
            }
        }
    }

    /// Releases what was reserved.
    private void releaseMemory() {
        if (charged) {
            charged = false;
            memory.ifPresent(each -> {
                each.clientResponded();
                each.settle(0);
            });
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            fail(KeyErrors.cancelled());
            closeStream();
            keys.closed(this);
            if (runner != null) {
                runner.interrupt();
            }
        }
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
        }
    }
}
