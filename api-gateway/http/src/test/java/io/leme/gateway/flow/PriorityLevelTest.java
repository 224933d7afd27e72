package io.leme.gateway.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PriorityLevelTest {
    private final PriorityLevel level = new PriorityLevel(new SeatLimits(false, 2, 2, 2, 3, 5));

    @Test
    void aFreeSeatGoesToTheFlowThatHoldsTheFewest() {
        assertThat(level.trySeat("busy", 2)).isTrue();
        assertThat(level.trySeat("busy", 2)).isTrue();
        CountDownLatch earlier = queued("busy");
        CountDownLatch later = queued("quiet");

        level.release("busy");
        level.dispatch(2);

        assertThat(later.getCount()).isZero();
        assertThat(earlier.getCount()).isOne();
        assertThat(level.dequeue("quiet", later)).isFalse();
    }

    @Test
    void equalFlowsTakeTurns() {
        List<CountDownLatch> waiting = List.of(queued("a"), queued("a"), queued("b"));

        level.dispatch(1);
        level.release("a");
        level.dispatch(1);

        assertThat(waiting).extracting(CountDownLatch::getCount).containsExactly(0L, 1L, 0L);
    }

    @Test
    void queuesAreLimitedForEachFlowAndForAll() {
        assertThat(
                        Stream.of("a", "a", "a", "a", "b", "b", "c")
                                .map(flow -> level.enqueue(flow, new CountDownLatch(1), 0)))
                .containsExactly(true, true, true, false, true, true, false);
    }

    @Test
    void aFlowGetsAsManySparePlacesAsStayFreeAndTakesNoOtherPlace() {
        assertThat(
                        IntStream.range(0, 20)
                                .filter(_ -> level.enqueue("a", new CountDownLatch(1), 13)))
                .hasSize(8);

        assertThat(
                        Stream.of("b", "b", "b")
                                .map(flow -> level.enqueue(flow, new CountDownLatch(1), 0)))
                .containsExactly(true, true, false);
    }

    @Test
    void oneFlowLeavesSeatsToOthers() {
        assertThat(IntStream.range(0, 16).filter(_ -> level.trySeat("busy", 16))).hasSize(14);
        assertThat(level.trySeat("quiet", 16)).isTrue();
    }

    private CountDownLatch queued(String flow) {
        var seated = new CountDownLatch(1);
        assertThat(level.enqueue(flow, seated, 0)).isTrue();
        return seated;
    }
}
