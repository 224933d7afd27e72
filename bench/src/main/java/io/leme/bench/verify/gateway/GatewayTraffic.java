package io.leme.bench.verify.gateway;

import io.leme.bench.verify.ClientThreads;
import io.leme.bench.verify.FaultSchedule.SystemUnderFaults;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.RuleBoundCheck.TightenedRule;
import io.leme.bench.verify.recording.Recording;
import io.leme.bench.verify.store.KeyTraffic;
import io.leme.bench.verify.store.RestEndpoint;
import io.leme.testbed.cluster.GrpcEndpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Runs all clients of gateways. Most clients of objects stay with one gateway, so that a fault of
/// the other one does not hold them up.
final class GatewayTraffic implements SystemUnderFaults {
    /// Their clients use the same keys and the same lock, so what leaks from one is a violation in
    /// the history of the other.
    static final List<String> NAMESPACES = List.of("team-a", "team-b");

    private static final int CONFIG_MAP_CLIENTS = 2;
    private static final int WATCH_CLIENTS = 3;

    /// Of each gateway: those of config maps, two for services, and one for pods and for each rule.
    private static final int PACED_CLIENTS = CONFIG_MAP_CLIENTS + 5;

    private static final Duration TIGHTENING_PAUSE = Duration.ofSeconds(1);

    private final List<GatewayCaller> gateways;
    private final Recording objects;
    private final BooleanSupplier due;
    private final RoundContext round;
    private final ClientThreads threads;
    private final List<KeyTraffic> keys = new ArrayList<>();
    private final List<ListWatchClient> watchers = new ArrayList<>();
    private final RecreationClient recreation;

    /// Starts the clients, which need what [#prepare] creates.
    ///
    /// @param objects the recording of the whole store
    /// @param rest the REST API beside each endpoint of a namespace
    /// @param due whether the present faults leave a gateway that can serve
    GatewayTraffic(
            List<GatewayCaller> gateways,
            Recording objects,
            List<Recording> namespaces,
            Map<GrpcEndpoint, RestEndpoint> rest,
            BooleanSupplier due) {
        this.gateways = gateways;
        this.objects = objects;
        this.due = due;
        this.round = objects.round();
        this.threads = round.newClients();
        int rate = round.plan().rate();
        for (Recording namespace : namespaces) {
            int eachApi = Math.ceilDiv(rate, 2 * namespaces.size());
            keys.add(new KeyTraffic(namespace, eachApi));
            var own = new LinkedHashMap<GrpcEndpoint, RestEndpoint>();
            namespace.servers().forEach(each -> own.put(each, rest.get(each)));
            keys.getLast().addGatewayClients(own, eachApi);
        }
        // A gateway that was cut off then can't always resume its watches.
        keys.getFirst().compact(objects, namespaces);
        Duration pause = Duration.ofSeconds((long) PACED_CLIENTS * gateways.size()).dividedBy(rate);
        gateways.forEach(each -> startClientsOf(each, pause));
        for (int i = 0; i < WATCH_CLIENTS; i++) {
            watchers.add(new ListWatchClient(gateways, objects, round.newRandom()));
            threads.repeat(pause, watchers.getLast()::step);
        }
        this.recreation = new RecreationClient(gateways.getFirst(), gateways.getLast(), objects);
        threads.repeat(recreation::recreateNamespace);
        threads.repeat(recreation::recreateDefinition);
    }

    /// Creates the namespaces, the rules and the quota.
    static void prepare(List<GatewayCaller> gateways, RoundContext round)
            throws IOException, InterruptedException {
        GatewayCaller first = gateways.getFirst();
        first.createNamespace(ConfigMapClient.NAMESPACE);
        for (String namespace : NAMESPACES) {
            first.createNamespace(namespace);
            first.grantToTenant(namespace, "ClusterRole", "edit");
        }
        RuleClient.prepare(first);
        ScarcityClient.prepare(gateways, round);
    }

    private void startClientsOf(GatewayCaller gateway, Duration pause) {
        for (int i = 0; i < CONFIG_MAP_CLIENTS; i++) {
            var client = new ConfigMapClient(gateway, objects, round.newRandom());
            threads.repeat(pause, client::step);
        }
        threads.repeat(pause, new ScarcityClient(gateway, round.newRandom())::changeService);
        threads.repeat(pause, new ScarcityClient(gateway, round.newRandom())::changeService);
        threads.repeat(pause, new ScarcityClient(gateway, round.newRandom())::changePod);
        for (TightenedRule rule : TightenedRule.values()) {
            var client = new RuleClient(rule, objects, round.newRandom());
            GatewayCaller user = rule == TightenedRule.RIGHT ? gateway.asTenant() : gateway;
            threads.repeat(pause, () -> client.probe(user));
            threads.repeat(TIGHTENING_PAUSE, () -> client.tighten(gateway));
        }
    }

    @Override
    public boolean isDue() {
        return due.getAsBoolean();
    }

    /// One gateway that serves is enough, because the other one may be waiting for a silent member.
    @Override
    public boolean servedSince(long nanos) {
        return keys.stream().allMatch(each -> each.servedSince(nanos))
                && gateways.stream().anyMatch(each -> hasServed(each.gateway(), nanos));
    }

    /// Whether a gateway has served a write and a consistent read that were sent after this time.
    private boolean hasServed(String gateway, long nanos) {
        Stream<ConfigMapCall> served =
                objects.since(nanos, ConfigMapCall.class)
                        .filter(call -> call.gateway().equals(gateway))
                        .filter(call -> call.invoked() - nanos > 0 && call.answer() == Answer.OK);
        return served.map(call -> call.intent().verb().reads()).distinct().limit(2).count() == 2;
    }

    /// After the last fault, each gateway has to serve. A short round goes on until it has covered
    /// a recreation of each kind. Each watch has to pass all that was written so far, so that one
    /// that has gone silent is noticed too. Returns when all requests are recorded.
    void finish() throws IOException, InterruptedException {
        long from = System.nanoTime();
        for (GatewayCaller each : gateways) {
            String otherwise = each.gateway() + " does not serve after the last fault";
            round.require(Guarantee.LIVENESS, otherwise, () -> hasServed(each.gateway(), from));
        }
        recreation.awaitBoth();
        LongStream versions = objects.all(ConfigMapCall.class).mapToLong(ConfigMapCall::version);
        long newest = versions.reduce(0, Math::max);
        round.require(
                Guarantee.WATCHES,
                "not all have reached version " + newest,
                () -> watchers.stream().allMatch(each -> each.reached() >= newest));
        threads.interrupt();
        threads.stop();
        for (KeyTraffic each : keys) {
            each.stop();
        }
    }
}
