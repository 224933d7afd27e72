package io.leme.bench.micro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.leme.wire.rpc.PutResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class GatewayBenchmarksTest {
    @Test
    void eachStepOfAWriteCarriesTheChangedCondition() throws InterruptedException {
        var writes = new PodWriteBenchmark();
        writes.open();
        try {
            assertThat(writes.decode().toString()).contains("probe 100000000002");
            assertThat(writes.update().toString()).contains("probe 100000000003");
            assertThat(writes.encode())
                    .hasSizeBetween(2500, 3500)
                    .asString(StandardCharsets.UTF_8)
                    .contains("probe 100000000004");
            assertThat(writes.patch().toString()).contains("probe 100000000501");
        } finally {
            writes.close();
        }
    }

    @Test
    void eachPutOfAKeyReachesTheMember() throws Exception {
        var keys = new KeyBenchmark();
        keys.open();
        try {
            byte[] frame = keys.grpcPut();

            assertThat(
                            PutResponse.parseFrom(Arrays.copyOfRange(frame, 5, frame.length))
                                    .getHeader()
                                    .getRevision())
                    .isPositive();
            assertThat(keys.restPut().code()).isEqualTo(200);
        } finally {
            keys.close();
        }
    }

    @Test
    @Tag("cluster")
    void threeMachinesAnswerMorePutsThanFitInFlight() throws Exception {
        var machines = new MachinePutBenchmark();
        try {
            machines.open();
            for (int i = 0; i < 1000; i++) {
                machines.put();
            }

            assertThatCode(machines::awaitAnswers).doesNotThrowAnyException();
        } finally {
            machines.close();
        }
    }

    @Test
    void eachChangeReachesTheWatcherThroughTheCache() throws InterruptedException {
        var watches = new WatchDeliveryBenchmark();
        watches.open();
        try {
            watches.change();
            var frames = watches.deliver(new AllocationCounters());

            assertThat(frames).hasSize(64);
            assertThat(frames.getLast().text()).contains("MODIFIED", "k8s\0", "probe 100000000064");
        } finally {
            watches.close();
        }
    }
}
