package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.report.ResultCollector;
import org.junit.jupiter.api.Test;

class ObservationsTest {
    private static final long SECOND = 1_000_000_000L;

    private final Observations seen = new Observations();

    @Test
    void aSingleCallHasOneSecondAndAListThirty() {
        seen.measureFrom(0);
        for (int i = 0; i < 100; i++) {
            seen.answered(ClusterCall.GET_POD, 0, i < 1 ? 2 * SECOND : 1000);
            seen.answered(ClusterCall.UPDATE_LEASE, 0, i < 2 ? 2 * SECOND : 1000);
        }
        seen.answered(ClusterCall.LIST_NODES, 0, 29 * SECOND);
        seen.answered(ClusterCall.LIST_PODS_OF_NAMESPACE, 0, 31 * SECOND);

        assertThat(findings().problems())
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .startsWith("update leases: ")
                                        .endsWith("not under 1 s"),
                        second ->
                                assertThat(second)
                                        .startsWith("list pods of a namespace: ")
                                        .endsWith("not under 30 s"));
    }

    @Test
    void theRampCountsErrorsButNoLatencies() {
        seen.measureFrom(SECOND);
        seen.answered(ClusterCall.GET_POD, 0, 5 * SECOND);
        seen.failed("get pods: status 500: first");
        seen.failed("get pods: status 500: second");

        assertThat(findings().problems()).containsExactly("2 x get pods: status 500: first");
        assertThat(findings().problems()).as("those of the next step").isEmpty();
    }

    @Test
    void anEventMayComeBeforeOrAfterTheResponseButOnlyAtItsOwnWatch() {
        var all = new ApiWatch(null, 0, OutgoingRequest.get("all"), seen);
        var node = new ApiWatch(null, 0, OutgoingRequest.get("node"), seen);
        seen.changed(all, new ObjectHead("ADDED", "a", "", "1", ""));
        seen.expect(all, "ADDED", "a", "", 0);
        seen.expect(all, "ADDED", "b", "", 0);
        seen.expect(node, "ADDED", "b", "", 0);
        seen.changed(all, new ObjectHead("ADDED", "b", "", "2", ""));

        assertThat(findings().problems())
                .containsExactly("1 missed events, such as ADDED b at node");
    }

    @Test
    void anEndedWatchIsCountedAndIsNoProblem() {
        seen.ended();

        ResultCollector found = findings();
        assertThat(found.row()).containsEntry("ended watches", "1");
        assertThat(found.passed()).isTrue();
    }

    private ResultCollector findings() {
        var found = new ResultCollector(_ -> {});
        seen.moveTo(found);
        return found;
    }
}
