package io.leme.machinery.memory;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestPoolTest {
    private static final long MB = 1 << 20;

    private final AtomicLong limit = new AtomicLong(16 * MB);
    private final AtomicLong nanos = new AtomicLong();
    private final RequestPool pool = new RequestPool(limit::get, Duration.ofSeconds(5), nanos::get);
    private final List<String> disconnected = new CopyOnWriteArrayList<>();

    @Test
    void aSmallRequestPassesLargeOnesThatWait() {
        Reservation first = holding("flood", 8 * MB);
        var waiting = waitFor(holding("flood", 0), 4 * MB);

        holding("flood", 1000).close();

        assertThat(waiting).isNotDone();
        first.close();
        waiting.join();
        assertThat(pool.usedBytes()).isEqualTo(4 * MB);
    }

    @Test
    void freedMemoryGoesToTheUserWhoHoldsTheLeast() {
        holding("flood", 5 * MB);
        Reservation ending = holding("flood", 3 * MB);
        var earlier = waitFor(holding("flood", 0), 3 * MB);
        var later = waitFor(holding("jane", 0), 3 * MB);

        ending.close();

        later.join();
        pass(Duration.ofSeconds(5));
        assertThatThrownBy(earlier::join).hasMessageContaining("try again later");
        assertThat(pool.usedBytes()).isEqualTo(8 * MB);
    }

    @Test
    void requestsThatWouldWaitForEachOtherDoNot() {
        Reservation one = holding("a", 4 * MB);
        Reservation other = holding("b", 4 * MB);
        var growing = waitFor(one, 8 * MB);

        assertThatThrownBy(() -> other.charge(8 * MB)).hasMessageContaining("try again later");

        other.close();
        growing.join();
    }

    @Test
    void aLargeBodyHasTheRoomForItsCopiesFromTheStart() {
        Reservation body = holding("a", 0);
        body.chargeLarge(MB);
        assertThat(pool.usedBytes()).isEqualTo(4 * MB);

        body.temporarily(() -> {
            body.charge(5 * MB);
            return assertThat(pool.usedBytes()).isEqualTo(6 * MB);
        });
        body.charge(2 * MB);
        assertThat(pool.usedBytes()).isEqualTo(4 * MB);
        body.charge(2 * MB);
        assertThat(pool.usedBytes()).isEqualTo(5 * MB);
    }

    @Test
    void theRoomForCopiesIsLimitedAndEndsWithASettlement() {
        Reservation body = holding("a", 0);
        body.chargeLarge(6 * MB);
        assertThat(pool.usedBytes()).isEqualTo(10 * MB);

        body.settle(0);
        body.charge(MB);
        assertThat(pool.usedBytes()).isEqualTo(MB);
    }

    @Test
    void largeRequestsAreLimitedInNumberToo() {
        limit.set(1_000_000 * MB);
        var running =
                Stream.generate(() -> holding("a", MB)).limit(RequestPool.MOST_LARGE).toList();
        var waiting = waitFor(holding("a", 0), MB);

        assertThat(waiting).isNotDone();
        running.getFirst().close();
        waiting.join();
    }

    @Test
    void whatCanNeverFitIsRefusedAtOnce() {
        assertThat(refusalOf(() -> holding("a", 15 * MB)).code()).isEqualTo(413);
        holding("a", 14 * MB).close();
        assertThat(pool.usedBytes()).isZero();
    }

    @Test
    void aStalledClientStaysUntilItsMemoryIsNeeded() {
        Reservation stalled = holding("stalled", 4 * MB);
        Reservation slow = holding("slow", 4 * MB);
        stalled.awaitClient();
        slow.awaitClient();
        pass(Duration.ofSeconds(30));
        slow.clientProgressed();
        pool.disconnectStalled();
        assertThat(disconnected).isEmpty();

        var waiting = waitFor(holding("jane", 0), MB);
        eventually(() -> !disconnected.isEmpty());
        stalled.close();
        waiting.join();

        assertThat(disconnected).containsExactly("stalled");
        pass(Duration.ofMinutes(1));
        pool.disconnectStalled();
        assertThat(disconnected).containsExactly("stalled", "slow");
    }

    @Test
    void aUserCannotKeepThePoolByReadingSlowly() {
        List<Reservation> readers = List.of(reading("flood", 5 * MB), reading("light", 3 * MB));
        pass(Duration.ofSeconds(2));
        readers.forEach(Reservation::clientProgressed);

        var waiting = waitFor(holding("jane", 0), 3 * MB);
        eventually(() -> !disconnected.isEmpty());
        readers.getFirst().close();
        waiting.join();

        assertThat(disconnected).containsExactly("flood");
    }

    @Test
    void manyUsersCannotKeepThePoolByEachReadingALittle() {
        List<Reservation> readers =
                List.of(reading("a", 3 * MB), reading("b", 3 * MB), reading("c", 2 * MB));
        pass(Duration.ofSeconds(2));
        readers.forEach(Reservation::clientProgressed);

        var waiting = waitFor(holding("jane", 0), 3 * MB);
        eventually(() -> disconnected.size() == 2);
        readers.subList(0, 2).forEach(Reservation::close);
        waiting.join();

        assertThat(disconnected).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void aSlowReaderIsNotCutOffForItsOwnUser() {
        Reservation stalled = holding("stalled", MB);
        stalled.awaitClient();
        Reservation slow = reading("jane", 7 * MB);
        pass(Duration.ofSeconds(2));
        slow.clientProgressed();

        var waiting = waitFor(holding("jane", 0), MB);
        eventually(() -> !disconnected.isEmpty());
        stalled.close();
        waiting.join();

        assertThat(disconnected).containsExactly("stalled");
    }

    @Test
    void aRequestThatHoldsOldObjectsMayFinishUnlessItsClientIsSlow() {
        Reservation deletion = holding("a", MB);
        pass(Duration.ofSeconds(30));
        deletion.disconnectIfSlow();
        deletion.awaitClient();
        deletion.disconnectIfSlow();
        assertThat(disconnected).isEmpty();

        pass(Duration.ofSeconds(30));
        deletion.clientProgressed();
        deletion.disconnectIfSlow();
        assertThat(disconnected).containsExactly("a");
    }

    @Test
    void ofSuccessiveStepsOnlyTheLargestCounts() {
        Reservation request = holding("a", 0);
        List.of(MB, 3 * MB, 2 * MB).forEach(request::requireWorkspace);

        assertThat(pool.usedBytes()).isEqualTo(3 * MB);
    }

    @Test
    void longWorkLeavesItsVirtualThreadAndKeepsItsReservation() {
        Supplier<Boolean> work =
                () -> {
                    RequestMemory.charge(MB);
                    return Thread.currentThread().isVirtual();
                };

        var virtual =
                CompletableFuture.supplyAsync(
                        () ->
                                RequestMemory.with(
                                        holding("a", 0), () -> RequestMemory.preemptibly(MB, work)),
                        Thread::startVirtualThread);

        assertThat(virtual.join()).isFalse();
        assertThat(pool.usedBytes()).isEqualTo(MB);
    }

    private void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    private Reservation holding(String user, long bytes) {
        Reservation reservation = pool.open(() -> disconnected.add(user));
        reservation.assignTo(user);
        reservation.charge(bytes);
        return reservation;
    }

    private Reservation reading(String user, long bytes) {
        Reservation reservation = holding(user, 0);
        reservation.awaitReader(bytes);
        return reservation;
    }

    private CompletableFuture<Void> waitFor(Reservation reservation, long bytes) {
        int before = pool.waiting();
        var charged =
                CompletableFuture.runAsync(
                        () -> reservation.charge(bytes), Thread::startVirtualThread);
        eventually(() -> pool.waiting() > before);
        return charged;
    }
}
