package io.leme.gateway.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PriorityLevelTest {
    private final PriorityLevel level = new PriorityLevel(new SeatLimits(false, 2, 2, 2, 3, 5));

    @Test
    void aFreeSeatGoesToTheFlowThatHoldsTheFewest() {
        assertThat(level.trySeat("busy", 2)).isTrue();
        assertThat(level.trySeat("busy", 2)).isTrue();
        FutureTask<Boolean> earlier = queued("busy");
        FutureTask<Boolean> later = queued("quiet");

        level.release("busy");
        level.dispatch(2);

        assertThat(later.isDone()).isTrue();
        assertThat(earlier.isDone()).isFalse();
        assertThat(level.dequeue("quiet", later)).isFalse();
    }

    @Test
    void equalFlowsTakeTurns() {
        List<FutureTask<Boolean>> waiting = List.of(queued("a"), queued("a"), queued("b"));

        level.dispatch(1);
        level.release("a");
        level.dispatch(1);

        assertThat(waiting).extracting(FutureTask::isDone).containsExactly(true, false, true);
    }

    @Test
    void queuesAreLimitedForEachFlowAndForAll() {
        assertThat(
                        Stream.of("a", "a", "a", "a", "b", "b", "c")
                                .map(flow -> level.enqueue(flow, new FutureTask<>(() -> true), 0)))
                .containsExactly(true, true, true, false, true, true, false);
    }

    @Test
    void aFlowGetsAsManySparePlacesAsStayFreeAndTakesNoOtherPlace() {
        assertThat(
                        IntStream.range(0, 20)
                                .filter(_ -> level.enqueue("a", new FutureTask<>(() -> true), 13)))
                .hasSize(8);

        assertThat(
                        Stream.of("b", "b", "b")
                                .map(flow -> level.enqueue(flow, new FutureTask<>(() -> true), 0)))
                .containsExactly(true, true, false);
    }

    @Test
    void oneFlowLeavesSeatsToOthers() {
        assertThat(IntStream.range(0, 16).filter(_ -> level.trySeat("busy", 16))).hasSize(14);
        assertThat(level.trySeat("quiet", 16)).isTrue();
    }

    private FutureTask<Boolean> queued(String flow) {
        var seated = new FutureTask<>(() -> true);
        assertThat(level.enqueue(flow, seated, 0)).isTrue();
        return seated;
    }
}
