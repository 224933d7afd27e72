package io.leme.bench.verify.gateway;

import io.leme.bench.verify.FaultCampaign;
import io.leme.bench.verify.RoundReport;
import io.leme.bench.verify.fault.FaultSchedule;
import io.leme.bench.verify.fault.SystemUnderFaults;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.fault.ClientFaults;
import io.leme.testbed.fault.FaultKind;
import io.leme.testbed.fault.FaultType;
import io.leme.testbed.fault.GatewayFaultKind;
import io.leme.testbed.fault.StoreFaults;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A round on two gateways and three members. The second gateway lags throughout. At the end, the
/// store is restored under both.
///
/// @param javaOptions of all servers
/// @param rate the most requests for objects in a second, and also for keys
/// @param bound within which a gateway has to serve that reaches a quorum
public record GatewayRound(
        List<String> javaOptions,
        Set<FaultKind> memberFaults,
        Set<GatewayFaultKind> gatewayFaults,
        int rate,
        Duration bound)
        implements FaultCampaign.Round {
    private static final int MEMBERS = 3;
    private static final double LEAST_LAG_MILLIS = 10;
    private static final double MOST_LAG_MILLIS = 200;

    /// Leaves time for a rule to be tightened, and for probes after its bound.
    private static final Duration LONG_CUT = RuleBoundCheck.BOUND.plusSeconds(4);

    private record Tokens(String administrator, String tenant) {}

    public GatewayRound {
        javaOptions = List.copyOf(javaOptions);
        memberFaults = Set.copyOf(memberFaults);
        gatewayFaults = Set.copyOf(gatewayFaults);
    }

    @Override
    public List<RoundReport> run(long seed, Duration duration, Path directory)
            throws IOException, InterruptedException {
        try (var cluster =
                        LocalCluster.start(
                                ServerProgram.leme(javaOptions),
                                MEMBERS,
                                directory,
                                Network.FAULTY);
                var closer = new Closer();
                var changes = new StoreChangeRecorder(cluster.clientUrls())) {
            var tokens = new Tokens(UUID.randomUUID().toString(), UUID.randomUUID().toString());
            List<FaultyGateway> gateways = start(cluster.clientUrls(), tokens, directory, closer);
            var random = new SplittableRandom(seed);
            var recording = new GatewayRecording();
            var keys = closer.add(new KeyTraffic(gateways, tokens.tenant, recording));
            var system =
                    new GatewayAvailability(
                            cluster,
                            new StoreFaults(cluster, directory),
                            gateways,
                            recording,
                            keys);

            var callers = connect(gateways, tokens, recording, closer);
            var traffic = new GatewayTraffic(callers, recording, random.split());
            try (traffic) {
                traffic.prepare(bound);
                keys.start(rate, bound, random.split());
                keys.compact(cluster, changes);
                runFaults(system, traffic, duration, random.split());
            }
            keys.finish(directory);
            GatewayHistory history = recording.history(changes.finish(bound));
            GatewayChecks.violations(history).forEach(recording::add);
            if (recording.hasViolations()) {
                history.write(directory.resolve("history.log"));
            }
            var restore = new GatewayRestoreCheck(callers, recording, bound);
            int restores = !recording.hasViolations() && restore.run(cluster, directory) ? 1 : 0;
            return List.of(
                    recording.report(
                            seed,
                            describe(history, keys, traffic, restores, gateways.getLast()),
                            () ->
                                    Stream.concat(
                                                    GatewayAnomaly.injectAll(history, random)
                                                            .stream(),
                                                    keys.injectAnomalies())
                                            .toList()));
        }
    }

    /// Starts `g1` and `g2`, and returns when both are ready.
    private List<FaultyGateway> start(
            List<URI> members, Tokens tokens, Path directory, Closer closer)
            throws IOException, InterruptedException {
        List<String> users =
                List.of(
                        tokens.administrator + ",administrator,1,system:masters",
                        tokens.tenant + "," + GatewayTraffic.TENANT + ",2");
        List<String> flags =
                List.of(
                        "--token-auth-file=" + Files.write(directory.resolve("tokens.csv"), users),
                        "--service-cluster-ip-range=" + GatewayTraffic.SERVICE_NETWORK);
        var g1 =
                closer.add(
                        FaultyGateway.start(directory.resolve("g1"), members, javaOptions, flags));
        g1.copyKeysTo(directory.resolve("g2"));
        var g2 =
                closer.add(
                        FaultyGateway.start(directory.resolve("g2"), members, javaOptions, flags));
        g1.server().awaitReady();
        g2.server().awaitReady();
        return List.of(g1, g2);
    }

    private static List<GatewayTraffic.Callers> connect(
            List<FaultyGateway> gateways, Tokens tokens, GatewayRecording recording, Closer closer)
            throws IOException {
        HttpClient http = gateways.getFirst().server().endpoint().jdkClient(Optional.empty());
        closer.add("HTTP client", http::shutdownNow);
        return gateways.stream()
                .map(each ->
                        new GatewayTraffic.Callers(
                                new GatewayCaller(each, http, tokens.administrator, recording),
                                new GatewayCaller(each, http, tokens.tenant, recording)))
                .toList();
    }

    private void runFaults(
            GatewayAvailability system,
            GatewayTraffic traffic,
            Duration duration,
            RandomGenerator random)
            throws IOException, InterruptedException {
        List<FaultType> types = new ArrayList<>(system.faults().types(memberFaults));
        types.addAll(ClientFaults.ofGateways(system.gateways(), gatewayFaults, LONG_CUT));
        // Short lags are drawn more often, because they leave more requests to collide.
        double millis =
                LEAST_LAG_MILLIS
                        * Math.pow(MOST_LAG_MILLIS / LEAST_LAG_MILLIS, random.nextDouble());
        system.gateways().getLast().links().setDelay(Duration.ofMillis((long) millis));
        traffic.start(rate);
        if (new FaultSchedule(types, system, bound, random, system.recording())
                .run(duration, false)) {
            system.awaitAll(bound);
            traffic.requireRecreations(bound);
            traffic.requireWatchesToCatchUp(bound);
        }
    }

    /// Includes the amount of data that the checks covered.
    private static String describe(
            GatewayHistory history,
            KeyTraffic keys,
            GatewayTraffic traffic,
            int restores,
            FaultyGateway lagging) {
        Committed stored = history.committed();
        return ("2 gateways (lag: %d ms; writes: %d config map, %d service, %d pod, %d rule;"
                        + " %d recreations; %d restore; %d events; %s)")
                .formatted(
                        lagging.links().all().getFirst().delayNanos() / 1_000_000,
                        stored.configMaps().size(),
                        stored.services().size(),
                        stored.pods().size(),
                        history.tightenings().size(),
                        traffic.recreations(),
                        restores,
                        history.watches().stream().mapToInt(watch -> watch.events().size()).sum(),
                        keys.describe());
    }

    /// Reports to the fault schedule whether the gateways are serving. One gateway that serves is
    /// enough, because the other one may be waiting for a silent member.
    record GatewayAvailability(
            LocalCluster cluster,
            StoreFaults faults,
            List<FaultyGateway> gateways,
            GatewayRecording recording,
            KeyTraffic keys)
            implements SystemUnderFaults {
        @Override
        public boolean isDue() {
            return faults.allowService()
                    && gateways.stream()
                            .anyMatch(
                                    each -> !each.server().isClaimed() && each.server().isReady());
        }

        @Override
        public boolean servedSince(long nanos) {
            return keys.servedSince(nanos)
                    && gateways.stream()
                            .anyMatch(each -> recording.servedSince(each.toString(), nanos));
        }

        @Override
        public Optional<String> unexpectedExit() throws IOException {
            var servers = new ArrayList<LocalServer>(cluster.members());
            gateways.forEach(each -> servers.add(each.server()));
            return LocalServer.supervise(servers);
        }

        /// After the last fault, each gateway has to serve once it has started.
        void awaitAll(Duration bound) throws IOException, InterruptedException {
            long from = System.nanoTime();

            for (FaultyGateway each : gateways) {
                // Skips a gateway that has been ready, because awaitReady throws if it has died.
                if (!each.server().isReady()) {
                    each.server().awaitReady();
                }
                if (!Polling.until(bound, () -> recording.servedSince(each.toString(), from))) {
                    recording.addViolation(
                            "liveness",
                            each
                                    + " has not served for "
                                    + bound.toSeconds()
                                    + " s without faults");
                }
            }
        }
    }
}
