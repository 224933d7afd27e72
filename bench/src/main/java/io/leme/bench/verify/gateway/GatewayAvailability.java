package io.leme.bench.verify.gateway;

import io.leme.bench.load.Polling;
import io.leme.bench.verify.PromiseViolation;
import io.leme.bench.verify.cluster.FaultyCluster;
import io.leme.bench.verify.fault.StoreFaults;
import io.leme.bench.verify.fault.SystemUnderFaults;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tells the schedule of faults what the clients of the gateways were served. One gateway that
/// serves is enough, because the other one may be waiting for a silent member.
record GatewayAvailability(
        FaultyCluster cluster,
        StoreFaults faults,
        List<FaultyGateway> gateways,
        GatewayRecording recording)
        implements SystemUnderFaults {
    @Override
    public boolean isDue() {
        return faults.allowService()
                && gateways.stream().anyMatch(each -> !each.isClaimed() && each.hasStarted());
    }

    @Override
    public boolean servedSince(long nanos) {
        return gateways.stream().anyMatch(each -> recording.servedSince(each.toString(), nanos));
    }

    @Override
    public Optional<String> unexpectedExit() throws IOException {
        return cluster.supervise()
                .or(() ->
                        gateways.stream()
                                .filter(each -> !each.isClaimed() && !each.process().isAlive())
                                .map(each -> each + " has exited:\n" + each.process().logTail())
                                .findFirst());
    }

    /// After the last fault, each gateway has to serve once it has started.
    List<PromiseViolation> awaitAll(Duration bound) throws IOException, InterruptedException {
        long from = System.nanoTime();
        List<PromiseViolation> violations = new ArrayList<>();
        for (FaultyGateway each : gateways) {
            each.await(FaultyGateway::hasStarted);
            if (!Polling.until(bound, () -> recording.servedSince(each.toString(), from))) {
                violations.add(
                        new PromiseViolation(
                                "liveness",
                                System.nanoTime(),
                                "%s has not served for %d s without faults"
                                        .formatted(each, bound.toSeconds())));
            }
        }
        return violations;
    }
}
