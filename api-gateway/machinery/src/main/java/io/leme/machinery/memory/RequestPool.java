package io.leme.machinery.memory;

import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The memory of requests in progress.
///
/// A request becomes *large* only while half of the pool is free, and large ones grow only up to
/// seven eighths of it, so that those that have begun can finish and small ones never wait for
/// them. Waiting requests are served in this order: small ones, large ones that grow, then new
/// large ones; within each group those of the user who holds the least. While any wait, stalled
/// clients are disconnected, and so are slow readers of other users who together hold more.
///
/// Threads: any. The lock of this object guards the bytes of all reservations.
public final class RequestPool {
    static final long SMALL_BYTES = 512 * 1024;

    /// How long a client may stall while a small request waits, while a large one waits, and at
    /// all.
    private static final Duration STALL_BEFORE_SMALL = Duration.ofMillis(500);

    private static final Duration STALL_BEFORE_LARGE = Duration.ofSeconds(2);
    private static final Duration LONGEST_STALL = Duration.ofSeconds(60);
    private static final long STALL_CHECK_MILLIS = 100;

    /// The buffers of a waiting request's connection, outside of the heap.
    private static final long WAITING_BYTES = 256 * 1024;

    /// More large requests would only share the processors, and delay the small ones.
    static final int MOST_LARGE = 32 * Runtime.getRuntime().availableProcessors();

    /// After so long, the threads that have a turn probably wait for a webhook or for the store.
    private static final Duration LONGEST_WAIT_FOR_TURN = Duration.ofSeconds(3);

    private final Semaphore turns =
            new Semaphore(2 * Runtime.getRuntime().availableProcessors(), true);
    private final LongSupplier limitBytes;
    private final Duration longestWait;
    private final LongSupplier nanoTime;
    private final Map<String, Long> bytesByUser = new HashMap<>();
    private final List<Waiter> waiters = new ArrayList<>();
    private final Set<Reservation> atClients = ConcurrentHashMap.newKeySet();
    private final AtomicLong refusals = new AtomicLong();
    private final AtomicLong disconnects = new AtomicLong();
    private long usedBytes;
    private int largeCount;

    private enum Stage {
        SMALL,
        GROWING,
        NEW
    }

    private record Waiter(
            Reservation reservation,
            long bytes,
            Stage stage,
            long endNanos,
            CountDownLatch granted) {}

    /// @param limitBytes may change at any time
    RequestPool(LongSupplier limitBytes, Duration longestWait, LongSupplier nanoTime) {
        this.limitBytes = limitBytes;
        this.longestWait = longestWait;
        this.nanoTime = nanoTime;
    }

    /// An empty reservation, which the caller has to close.
    ///
    /// @param disconnect ends the request; called by any thread, and must not block
    public Reservation open(Runnable disconnect) {
        return new Reservation(this, disconnect);
    }

    public synchronized long usedBytes() {
        return usedBytes;
    }

    public synchronized int waiting() {
        return waiters.size();
    }

    public long refusals() {
        return refusals.get();
    }

    public long disconnects() {
        return disconnects.get();
    }

    /// Disconnects clients that have neither sent nor read for a minute. To be called periodically.
    public void disconnectStalled() {
        disconnectStalledFor(LONGEST_STALL);
    }

    /// @throws ApiException TooManyRequests, or RequestEntityTooLarge if waiting would not help
    void charge(Reservation reservation, long bytes) {
        Waiter waiter;
        synchronized (this) {
            Stage stage =
                    reservation.bytes + bytes <= SMALL_BYTES
                            ? Stage.SMALL
                            : reservation.bytes > SMALL_BYTES ? Stage.GROWING : Stage.NEW;
            if (waiters.isEmpty() && fits(stage, bytes)) {
                add(reservation, bytes);
                return;
            }
            requirePossible(reservation.bytes + bytes);
            waiter =
                    new Waiter(
                            reservation,
                            bytes,
                            stage,
                            now() + longestWait.toNanos(),
                            new CountDownLatch(1));
            waiters.add(waiter);
            dispatch();
            if (waiter.granted.getCount() > 0 && !mayWait(waiter)) {
                giveUp(waiter);
            }
        }
        await(waiter);
    }

    /// Charges a small request if that needs no wait.
    synchronized boolean tryCharge(Reservation reservation, long bytes) {
        boolean fits = fits(Stage.GROWING, bytes);
        if (fits) {
            add(reservation, bytes);
        }
        return fits;
    }

    /// Sets the bytes of a reservation, whatever the limit.
    synchronized void settle(Reservation reservation, long bytes) {
        add(reservation, bytes - reservation.bytes);
        dispatch();
    }

    synchronized long bytesOf(Reservation reservation) {
        return reservation.bytes;
    }

    synchronized void assign(Reservation reservation, String user) {
        long bytes = reservation.bytes;
        add(reservation, -bytes);
        reservation.user = user;
        add(reservation, bytes);
    }

    void awaitClient(Reservation reservation) {
        atClients.add(reservation);
    }

    <T> T inTurn(Supplier<T> work) {
        boolean hasTurn = false;
        try {
            hasTurn = turns.tryAcquire(LONGEST_WAIT_FOR_TURN.toNanos(), TimeUnit.NANOSECONDS);
            return work.get();
        } catch (InterruptedException deadline) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the request was cancelled");
        } finally {
            if (hasTurn) {
                turns.release();
            }
        }
    }

    long limitBytes() {
        return limitBytes.getAsLong();
    }

    long now() {
        return nanoTime.getAsLong();
    }

    void clientResponded(Reservation reservation) {
        atClients.remove(reservation);
    }

    void disconnectIfSlow(Reservation reservation, long openedNanos) {
        boolean overdue = now() - openedNanos >= LONGEST_STALL.toNanos();
        disconnectIfStalled(reservation, overdue ? Duration.ZERO : STALL_BEFORE_LARGE);
    }

    private void add(Reservation reservation, long bytes) {
        if (bytes != 0) {
            largeCount -= reservation.bytes > SMALL_BYTES ? 1 : 0;
            reservation.bytes += bytes;
            largeCount += reservation.bytes > SMALL_BYTES ? 1 : 0;
            usedBytes += bytes;
            bytesByUser.merge(
                    reservation.user, bytes, (held, more) -> held + more == 0 ? null : held + more);
        }
    }

    /// A new request of more than half of the pool fits while the pool is nearly empty.
    private boolean fits(Stage stage, long bytes) {
        long limit = limitBytes.getAsLong();
        long after = usedBytes + bytes;
        return switch (stage) {
            case SMALL -> after <= limit;
            case GROWING -> after <= largeLimitBytes();
            case NEW ->
                    largeCount < MOST_LARGE
                            && after <= (usedBytes <= limit / 4 ? largeLimitBytes() : limit / 2);
        };
    }

    private long largeLimitBytes() {
        return limitBytes.getAsLong() / 8 * 7;
    }

    private void requirePossible(long bytes) {
        if (bytes > largeLimitBytes()) {
            refusals.incrementAndGet();
            throw ApiErrors.tooLarge(
                    ("the request needs more than the %d MB of memory that the server"
                                    + " has for one; write a smaller object, list in pages,"
                                    + " or raise its heap")
                            .formatted(largeLimitBytes() >> 20));
        }
    }

    /// Growing requests would wait for each other if what they hold left no room for one of them.
    /// Of the others, a user gets as many places in the queue as stay free.
    private boolean mayWait(Waiter waiter) {
        List<Waiter> peers = waiters.stream().filter(each -> each.stage == waiter.stage).toList();
        if (waiter.stage == Stage.GROWING) {
            long held = peers.stream().mapToLong(each -> each.reservation.bytes).sum();
            return peers.stream().allMatch(each -> held + each.bytes <= largeLimitBytes());
        }
        long own =
                peers.stream()
                        .filter(each -> each.reservation.user.equals(waiter.reservation.user))
                        .count();
        return own + peers.size() <= limitBytes.getAsLong() / WAITING_BYTES;
    }

    private void dispatch() {
        while (!waiters.isEmpty()) {
            Waiter next =
                    Collections.min(
                            waiters,
                            Comparator.comparing(Waiter::stage)
                                    .thenComparingLong(each -> bytesOfUser(each.reservation)));
            if (!fits(next.stage, next.bytes)) {
                return;
            }
            waiters.remove(next);
            add(next.reservation, next.bytes);
            next.granted.countDown();
        }
    }

    private void await(Waiter waiter) {

        try {
            while (waiter.granted.getCount() > 0 && waiter.endNanos - now() > 0) {
                disconnectStalledFor(
                        waiter.stage == Stage.SMALL ? STALL_BEFORE_SMALL : STALL_BEFORE_LARGE);
                slowReaderAbove(waiter).ifPresent(each -> disconnectIfStalled(each, Duration.ZERO));
                boolean _ = waiter.granted.await(STALL_CHECK_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
        giveUp(waiter);
    }

    /// Picks a slow response to disconnect for a waiter, because slow readers could otherwise keep
    /// the whole pool. Their users count together, because one tenant can create many users.
    ///
    /// @return that of the heaviest other user; empty unless those users hold more than the
    ///   waiter's user would
    private synchronized Optional<Reservation> slowReaderAbove(Waiter waiter) {
        List<Reservation> slow =
                atClients.stream()
                        .filter(each -> each.isReadFor(STALL_BEFORE_LARGE))
                        .filter(each -> !each.user.equals(waiter.reservation.user))
                        .toList();
        long held =
                slow.stream()
                        .map(each -> each.user)
                        .distinct()
                        .mapToLong(user -> bytesByUser.getOrDefault(user, 0L))
                        .sum();
        return waiters.contains(waiter) && held > bytesOfUser(waiter.reservation) + waiter.bytes
                ? slow.stream().max(Comparator.comparingLong(this::bytesOfUser))
                : Optional.empty();
    }

    private long bytesOfUser(Reservation reservation) {
        return bytesByUser.getOrDefault(reservation.user, 0L);
    }

    /// Refuses a request, unless it has been granted.
    private synchronized void giveUp(Waiter waiter) {
        if (waiters.remove(waiter)) {
            dispatch();
            refusals.incrementAndGet();
            throw ApiErrors.tooManyRequests(
                    "the server has no memory for this request now; try again later", 1);
        }
    }

    private void disconnectStalledFor(Duration longest) {
        atClients.forEach(each -> disconnectIfStalled(each, longest));
    }

    private void disconnectIfStalled(Reservation reservation, Duration longest) {
        if (now() - reservation.clientSinceNanos() >= longest.toNanos()
                && atClients.remove(reservation)) {
            disconnects.incrementAndGet();
            reservation.disconnect();
        }
    }
}
