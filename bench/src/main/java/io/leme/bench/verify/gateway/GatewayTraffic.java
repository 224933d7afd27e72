package io.leme.bench.verify.gateway;

import io.leme.bench.verify.ClientThreads;
import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;

/// Runs the clients of objects. Most of them stay with one gateway, so that a fault of the other
/// one does not hold them up.
final class GatewayTraffic implements AutoCloseable {
    /// The user whose role is tightened.
    static final String TENANT = "tenant";

    static final String ADDRESS_PREFIX = "10.96.0.";

    /// Small, so that the addresses that services get by chance collide too.
    static final String SERVICE_NETWORK = ADDRESS_PREFIX + "0/27";

    private static final int CONFIG_MAP_CLIENTS = 2;
    private static final int WATCH_CLIENTS = 3;

    /// Of each gateway: those of config maps, two for services, and one for pods and for each rule.
    private static final int PACED_CLIENTS = CONFIG_MAP_CLIENTS + 5;

    private static final Duration TIGHTENING_PAUSE = Duration.ofSeconds(1);

    private final List<Callers> gateways;
    private final GatewayRecording recording;
    private final SplittableRandom random;
    private final ClientThreads threads;
    private final List<ListWatchClient> watchers = new ArrayList<>();
    private final RecreationClient recreation;

    /// The users of one gateway.
    record Callers(GatewayCaller administrator, GatewayCaller tenant) {}

    GatewayTraffic(List<Callers> gateways, GatewayRecording recording, SplittableRandom random) {
        this.gateways = List.copyOf(gateways);
        this.recording = recording;
        this.random = random;
        this.threads = new ClientThreads(recording);
        this.recreation =
                new RecreationClient(
                        gateways.getFirst().administrator(),
                        gateways.getLast().administrator(),
                        recording,
                        new ConcurrentLinkedQueue<>());
    }

    /// Creates the namespaces, the rules and the quota.
    void prepare(Duration bound) throws IOException, InterruptedException {
        for (String namespace :
                List.of(
                        ConfigMapClient.NAMESPACE,
                        RuleClient.NAMESPACE,
                        ScarcityClient.NAMESPACE)) {
            createNamespace(namespace, bound);
        }
        for (String namespace : KeyTraffic.NAMESPACES) {
            createNamespace(namespace, bound);
            create(KeyTraffic.objects(namespace), bound);
        }
        create(RuleClient.objects(), bound);
        create(ScarcityClient.objects(), bound);
        for (Callers each : gateways) {
            if (!Polling.until(bound, () -> ScarcityClient.knowsQuota(each.administrator()))) {
                throw new IOException(each.administrator().gateway() + " does not know the quota");
            }
        }
    }

    private void createNamespace(String name, Duration bound)
            throws IOException, InterruptedException {
        create(Map.of("/api/v1/namespaces", "{'metadata':{'name':'%s'}}".formatted(name)), bound);
    }

    private void create(Map<String, String> objects, Duration bound)
            throws IOException, InterruptedException {
        GatewayCaller caller = gateways.getFirst().administrator();
        for (Map.Entry<String, String> each : objects.entrySet()) {
            var last = new AtomicReference<ApiAnswer>();
            Polling.Condition<IOException> exists =
                    () -> {
                        ApiAnswer answer = caller.send("POST", each.getKey(), each.getValue());
                        last.set(answer);
                        return answer.succeeded() || answer.reason().equals("AlreadyExists");
                    };
            if (!Polling.until(bound, exists)) {
                throw new IOException("nothing can be created in " + each.getKey() + ": " + last);
            }
        }
    }

    /// @param rate the most requests in a second
    void start(int rate) {
        Duration pause = Duration.ofSeconds((long) PACED_CLIENTS * gateways.size()).dividedBy(rate);
        gateways.forEach(each -> startClientsOf(each, pause));
        List<GatewayCaller> all = gateways.stream().map(Callers::administrator).toList();
        for (int i = 0; i < WATCH_CLIENTS; i++) {
            watchers.add(new ListWatchClient(all, recording, random.split()));
            repeat(pause, watchers.getLast()::step);
        }

        threads.repeat(recreation::recreateNamespace);
        threads.repeat(recreation::recreateDefinition);
    }

    /// The number of namespaces and definitions that were filled and checked.
    int recreations() {
        return recreation.checked().size();
    }

    /// Lets a short round go on until it has covered a recreation of each kind.
    void requireRecreations(Duration bound) throws InterruptedException {
        if (!Polling.<RuntimeException>until(bound, recreation::hasCheckedBoth)) {
            recording.addViolation(RecreationClient.CHECK, "none has completed without faults");
        }
    }

    private void startClientsOf(Callers gateway, Duration pause) {
        GatewayCaller administrator = gateway.administrator();
        for (int i = 0; i < CONFIG_MAP_CLIENTS; i++) {
            String name = administrator.gateway() + "-" + i;
            repeat(
                    pause,
                    new ConfigMapClient(name, administrator, recording, random.split())::step);
        }
        repeat(pause, new ScarcityClient(administrator, random.split())::changeService);
        repeat(pause, new ScarcityClient(administrator, random.split())::changeService);
        repeat(pause, new ScarcityClient(administrator, random.split())::changePod);
        var rights = new RuleClient(recording, random.split());
        var policies = new RuleClient(recording, random.split());
        repeat(pause, () -> rights.probeRight(gateway.tenant()));
        repeat(pause, () -> policies.probePolicy(administrator));
        repeat(TIGHTENING_PAUSE, () -> rights.tighten(TightenedRule.RIGHT, administrator));
        repeat(TIGHTENING_PAUSE, () -> policies.tighten(TightenedRule.POLICY, administrator));
    }

    /// @param pause on average
    private void repeat(Duration pause, ClientThreads.Step step) {
        RandomGenerator pauses = random.split();
        threads.repeat(() -> {
            Thread.sleep(Duration.ofNanos(pauses.nextLong(1 + 2 * pause.toNanos())));
            step.run();
        });
    }

    /// Waits until each watch has passed all that was written so far, so that one that has gone
    /// silent is noticed too.
    void requireWatchesToCatchUp(Duration bound) throws IOException, InterruptedException {
        long newest = recording.newestVersion();
        if (!Polling.until(
                bound, () -> watchers.stream().allMatch(each -> each.reached() >= newest))) {
            recording.addViolation("watches", "not all have reached version " + newest);
        }
    }

    /// Returns when all requests are recorded.
    @Override
    public void close() throws InterruptedException {
        threads.interrupt();
        threads.stop();
    }
}
