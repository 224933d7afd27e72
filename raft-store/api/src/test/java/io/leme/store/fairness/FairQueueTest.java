package io.leme.store.fairness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private static final Flow ALICE = new Flow("alice", 1);
    private static final Flow BOB = new Flow("bob", 1);
    private static final Flow BOB_AGAIN = new Flow("bob", 2);

    private final FairQueue<Flow> queue = new FairQueue<>(10, 900);

    @Test
    void flowsShareByCostAndNotByCount() {
        assertThat(serve(Map.of(ALICE, 1, BOB, 50), 510)).isEqualTo(Map.of(ALICE, 500, BOB, 10));
    }

    @Test
    void connectionsDivideTheShareOfTheirIdentity() {
        assertThat(serve(Map.of(ALICE, 10, BOB, 10, BOB_AGAIN, 10), 400))
                .isEqualTo(Map.of(ALICE, 200, BOB, 100, BOB_AGAIN, 100));
    }

    @Test
    void oneConnectionLeavesRoomForItsIdentityAndOneIdentityForOthers() {
        fill(BOB);
        assertThat(queue.size()).isEqualTo(600);
        assertThat(queue.hasRoom(BOB_AGAIN)).isTrue();

        IntStream.range(2, 100).forEach(connection -> fill(new Flow("bob", connection)));
        assertThat(queue.size()).isEqualTo(800);
        assertThat(queue.hasRoom(ALICE)).isTrue();
    }

    @Test
    void removalLeavesTheOtherFlows() {
        fill(BOB);
        queue.addLast(ALICE, ALICE);

        assertThat(queue.removeWhile(BOB::equals)).hasSize(600);
        assertThat(queue.remove()).isEqualTo(ALICE);
        assertThat(queue.peek()).isNull();
    }

    private void fill(Flow flow) {
        while (queue.hasRoom(flow)) {
            queue.addLast(flow, flow);
        }
    }

    /// Each flow queues its next item when one has left.
    private Map<Flow, Integer> serve(Map<Flow, Integer> costs, int items) {
        costs.keySet().forEach(flow -> queue.addLast(flow, flow));
        Map<Flow, Integer> served = new HashMap<>();
        for (int i = 0; i < items; i++) {
            Flow flow = queue.remove();
            queue.addLast(flow, flow);
            queue.charge(flow, costs.get(flow));
            served.merge(flow, 1, Integer::sum);
        }
        return served;
    }
}
