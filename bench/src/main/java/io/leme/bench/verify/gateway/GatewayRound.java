package io.leme.bench.verify.gateway;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.PromiseViolation;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.cluster.FaultyCluster;
import io.leme.bench.verify.cluster.FaultyClusterSettings;
import io.leme.bench.verify.cluster.StoreUnderTest;
import io.leme.bench.verify.fault.FaultKind;
import io.leme.bench.verify.fault.FaultSchedule;
import io.leme.bench.verify.fault.FaultType;
import io.leme.bench.verify.fault.StoreFaults;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// A round on two gateways and three members.
///
/// @param javaOptions of all servers
/// @param rate the most requests in a second
/// @param bound within which a gateway has to serve that reaches a quorum
public record GatewayRound(
        List<String> javaOptions,
        Set<FaultKind> memberFaults,
        Set<GatewayFaultKind> gatewayFaults,
        int rate,
        Duration bound)
        implements FaultCampaign.Round {
    private static final int MEMBERS = 3;

    public GatewayRound {
        javaOptions = List.copyOf(javaOptions);
        memberFaults = Set.copyOf(memberFaults);
        gatewayFaults = Set.copyOf(gatewayFaults);
    }

    @Override
    public List<RoundReport> run(long seed, Duration duration, Path directory)
            throws IOException, InterruptedException {
        var settings =
                FaultyClusterSettings.plain(StoreUnderTest.leme(javaOptions, List.of()), MEMBERS);
        try (var cluster = FaultyCluster.start(settings, directory);
                var pair = new GatewayPair();
                var changes = new StoreChangeRecorder(urls(cluster))) {
            pair.start(javaOptions, urls(cluster), directory);
            var random = new SplittableRandom(seed);
            var recording = new GatewayRecording();
            var system =
                    new GatewayAvailability(
                            cluster,
                            new StoreFaults(cluster, directory),
                            pair.gateways(),
                            recording);
            FaultSchedule.ScheduleResult result;
            try (var traffic =
                    new GatewayTraffic(pair.connect(recording), recording, random.split())) {
                result = runFaults(system, traffic, duration, random.split());
            }
            GatewayHistory history = recording.history(changes.finish(bound));
            return List.of(report(seed, result, recording, history, directory));
        }
    }

    private static List<URI> urls(FaultyCluster cluster) {
        return cluster.members().stream().map(member -> member.address().clientUrl()).toList();
    }

    private FaultSchedule.ScheduleResult runFaults(
            GatewayAvailability system,
            GatewayTraffic traffic,
            Duration duration,
            RandomGenerator random)
            throws IOException, InterruptedException {
        List<FaultType> types = new ArrayList<>(system.faults().types(memberFaults));
        types.addAll(new GatewayFaults(system.gateways()).types(gatewayFaults));
        traffic.prepare(bound);
        traffic.start(rate);
        FaultSchedule.ScheduleResult result =
                new FaultSchedule(types, system, bound, random).run(duration);
        if (!result.violations().isEmpty()) {
            return result;
        }
        List<PromiseViolation> idle = system.awaitAll(bound);
        traffic.requireWatchesToCatchUp(bound);
        return new FaultSchedule.ScheduleResult(result.faults(), result.longestRecovery(), idle);
    }

    private static RoundReport report(
            long seed,
            FaultSchedule.ScheduleResult result,
            GatewayRecording recording,
            GatewayHistory history,
            Path directory)
            throws IOException {
        List<PromiseViolation> violations = new ArrayList<>(result.violations());
        violations.addAll(recording.violations());
        violations.addAll(GatewayChecks.violations(history));
        if (!violations.isEmpty()) {
            history.write(directory.resolve("history.log"));
        }
        return new RoundReport(
                seed,
                describe(history),
                recording.timeline(),
                result.faults(),
                result.longestRecovery(),
                violations,
                violations.isEmpty()
                        ? GatewayLie.plantAll(history, new SplittableRandom(seed))
                        : List.of());
    }

    /// With how much each check had to check.
    private static String describe(GatewayHistory history) {
        Committed stored = history.committed();
        return "2 gateways (writes: %d config map, %d service, %d pod, %d rule; %d events)"
                .formatted(
                        stored.configMaps().size(),
                        stored.services().size(),
                        stored.pods().size(),
                        history.tightenings().size(),
                        history.watches().stream().mapToInt(watch -> watch.events().size()).sum());
    }
}
