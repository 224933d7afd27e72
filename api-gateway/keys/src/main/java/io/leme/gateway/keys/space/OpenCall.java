package io.leme.gateway.keys.space;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.watch.KeyWatch;
import io.leme.gateway.keys.watch.NextEvents;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A call that stays open: a stream, or a wait for a lock. It ends within seconds when its caller
/// loses a right or its namespace ends.
///
/// Threads: one runs it. Any may wake or close it.
public final class OpenCall implements AutoCloseable {
    /// Its thread, and the state of its HTTP stream.
    static final long BYTES = 16 * 1024;

    /// Below the shortest time to live of a lease.
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final long WATCH_BYTES = 1024;

    /// Two writes may wait for a client. Larger ones are charged to the request.
    private static final long SMALL_WRITE_BYTES = BYTES / 2;

    private static final int ATTEMPTS_TO_GROW = 10;
    private static final String GONE_BACK = "the store has gone back; list the keys again";

    private final NamespaceKeys keys;
    private final KeyCaller caller;
    private final Optional<Reservation> memory = RequestMemory.current();
    private final Semaphore signal = new Semaphore(0);
    private final Queue<KeyWatch> behind = new ConcurrentLinkedQueue<>();
    private final Set<KeyWatch> watches = ConcurrentHashMap.newKeySet();
    private long checkedNanos;
    private boolean charged;
    private long renewed;

    /// The first revision that the caller may see of the past that is being read; 0 for any.
    private long shownFrom;

    private @Nullable Thread runner;
    private boolean closed;

    /// The work of a call.
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }

    /// The next events of a watcher.
    public record Delivery(KeyWatch watch, NextEvents batch) {}

    OpenCall(NamespaceKeys keys, KeyCaller caller) {
        this.keys = keys;
        this.caller = caller;
        this.checkedNanos = now();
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

    /// Checks the rights again if that is due.
    ///
    /// @throws ApiException if the call has to end
    public void check() {
        if (keys.feed().wentBack()) {
            throw ApiErrors.expired(GONE_BACK);
        }
        if (keys.isEnded()) {
            // Another key space may have the name by now, which the client finds when it comes
            // back.
            throw ApiErrors.serviceUnavailable(
                    "the keys of namespace %s have ended".formatted(caller.namespace()));
        }
        if (now() - checkedNanos >= CHECK_INTERVAL.toNanos()) {
            caller.confirm();
            checkedNanos = now();
        }
    }

    /// Adds a watcher, from the start revision of the request or else from now on.
    ///
    /// @return the watcher, and the current revision of the store
    public Started watch(WatchCreateRequest request) throws InterruptedException {
        var watch =
                new KeyWatch(
                        request,
                        each -> {
                            behind.add(each);
                            wake();
                        });
        keys.feed().ensureRunning();
        synchronized (this) {
            if (closed) {
                throw new InterruptedException("the call is closed");
            }
            keys.charge(bytes(watch));
            watches.add(watch);
            keys.feed().recent().add(watch);
        }
        long revision = keys.revision();
        if (keys.isLost(request.getStartRevision(), revision)) {
            cancel(watch);
            throw ApiErrors.expired(GONE_BACK);
        }
        keys.feed()
                .recent()
                .start(
                        watch,
                        request.getStartRevision() > 0 ? request.getStartRevision() : revision + 1);
        return new Started(watch, revision);
    }

    /// A new watcher, and the revision at which it was created.
    public record Started(KeyWatch watch, long revision) {}

    public synchronized void cancel(KeyWatch watch) {
        if (watches.remove(watch)) {
            keys.feed().recent().remove(watch);
            keys.charge(-bytes(watch));
        }
    }

    public void wake() {
        if (signal.availablePermits() == 0) {
            signal.release();
        }
    }

    /// Waits until a watcher is behind or the call is woken, and for [#CHECK_INTERVAL] at most.
    public void await(Duration longest) throws InterruptedException {
        if (behind.isEmpty()) {
            boolean _ =
                    signal.tryAcquire(
                            Math.min(longest.toNanos(), CHECK_INTERVAL.toNanos()),
                            TimeUnit.NANOSECONDS);
        }
        check();
        if (renewed != 0) {
            Cleanup.attempt("renew the lease of a waiter", () -> keys.leases().keepAlive(renewed));
        }
        if (!watches.isEmpty()) {
            keys.feed().ensureRunning();
        }
    }

    public void await() throws InterruptedException {
        await(CHECK_INTERVAL);
    }

    /// How many watchers are behind. So many calls of [#poll] give each of them one turn.
    public int waiting() {
        return behind.size();
    }

    /// The events of the watcher that has been behind the longest. One that gets
    /// [NextEvents.Compacted] is cancelled.
    public Optional<Delivery> poll() throws InterruptedException {
        KeyWatch watch = behind.poll();
        if (watch == null || !watches.contains(watch)) {
            return Optional.empty();
        }
        NextEvents batch = keys.feed().take(watch, this::beginRead);
        // A watcher may resume from history that its caller can't read, if it missed nothing there.
        long first =
                switch (batch) {
                    case NextEvents.Events(var events, _) ->
                            events.isEmpty() ? Long.MAX_VALUE : events.getFirst().revision();
                    case NextEvents.Compacted(long revision) -> revision;
                };
        if (first < shownFrom) {
            batch = new NextEvents.Compacted(shownFrom);
        }
        shownFrom = 0;
        if (batch instanceof NextEvents.Compacted) {
            cancel(watch);
        }
        return Optional.of(new Delivery(watch, batch));
    }

    /// @return the first revision from which a watcher may go on
    private long beginRead(long from, long bytes) throws InterruptedException {
        reserve(bytes);
        check();
        shownFrom = keys.isReadable(from, caller) ? 0 : keys.context().oldestRevision().getAsLong();
        return keys.guard().firstWatchable(from);
    }

    /// Waits briefly until the feed has reached the current revision of the store.
    public void catchUp() throws InterruptedException {
        if (keys.context().store().hasReliableProgress()) {
            boolean _ = keys.feed().await(keys.revision(), CHECK_INTERVAL);
        }
    }

    /// The revision up to which these watchers have all their events; empty if one is behind.
    public OptionalLong progress(Collection<KeyWatch> of) {
        return keys.feed().recent().progress(of);
    }

    /// The revision up to which the namespace has been followed.
    public long revision() {
        return keys.feed().revision();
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
                Thread.sleep(CHECK_INTERVAL);
                check();
            }
        }
    }

    /// Releases what was reserved.
    void releaseMemory() {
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
            List.copyOf(watches).forEach(this::cancel);
            keys.closed(this);
            if (runner != null) {
                runner.interrupt();
            }
        }
    }

    private static long bytes(KeyWatch watch) {
        return WATCH_BYTES + 2L * watch.request().getSerializedSize();
    }
}
