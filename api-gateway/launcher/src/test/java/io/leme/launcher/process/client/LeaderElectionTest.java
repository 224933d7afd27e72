package io.leme.launcher.process.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.kubernetes.client.extended.leaderelection.LeaderElector;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoordinationV1Api;
import io.kubernetes.client.openapi.models.V1LeaseSpec;
import io.leme.launcher.process.SharedGateway;
import io.leme.launcher.process.TestGateway;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Both Java clients elect a leader by a lease.
@Tag("process")
@ExtendWith(SharedGateway.class)
class LeaderElectionTest {
    private static final String NAMESPACE = "elections";

    /// Longer than a restart takes on a slow machine, and than what the test waits.
    private static final Duration LEASE = Duration.ofMinutes(3);

    private static final Duration RENEW = Duration.ofMinutes(2);

    /// The official client waits as many whole seconds for a renewal under way before it gives a
    /// lease up.
    private static final Duration RETRY = Duration.ofSeconds(1);

    private static final String OFFICIAL = "official";

    private static TestGateway gateway;
    @AutoClose private static KubernetesClient fabric8;
    private final List<String> leaders = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start(TestGateway shared) {
        gateway = shared;
        fabric8 = gateway.fabric8(NAMESPACE);
    }

    @Test
    void fabric8HandsLeadershipOn() throws Exception {
        CompletableFuture<?> first = stand("a");
        assertEventually(() -> assertThat(leaders).containsExactly("a"));
        CompletableFuture<?> second = stand("b");
        first.cancel(true);

        assertEventually(() -> assertThat(leaders).containsExactly("a", "b"));
        second.cancel(true);
    }

    /// Its leader goes on renewing the lease when the gateway is back, and is followed only when it
    /// gives it up.
    @Test
    void theOfficialClientKeepsItsLeaderAcrossARestartOfTheGateway() throws Exception {
        ApiClient client = gateway.officialClient(NAMESPACE);
        var leases = new CoordinationV1Api(client);
        List<String> deposed = new CopyOnWriteArrayList<>();
        try (var first = elector(client, "a");
                var second = elector(client, "b")) {
            Thread.ofVirtual()
                    .start(() -> first.run(() -> leaders.add("a"), () -> deposed.add("a")));
            assertEventually(() -> assertThat(leaders).containsExactly("a"));
            Thread.ofVirtual()
                    .start(() -> second.run(() -> leaders.add("b"), () -> deposed.add("b")));

            gateway.restart();
            OffsetDateTime before = eventuallyRenewed(leases, OffsetDateTime.MIN);
            eventuallyRenewed(leases, before);
            assertThat(leaders).containsExactly("a");
            assertThat(deposed).isEmpty();

            first.close();
            assertEventually(() -> assertThat(leaders).containsExactly("a", "b"));
        }
    }

    private static OffsetDateTime eventuallyRenewed(CoordinationV1Api leases, OffsetDateTime after)
            throws InterruptedException {
        AtomicReference<OffsetDateTime> renewed = new AtomicReference<>(after);
        assertEventually(() -> {
            V1LeaseSpec lease =
                    requireNonNull(
                            leases.readNamespacedLease(OFFICIAL, NAMESPACE).execute().getSpec());
            assertThat(lease.getHolderIdentity()).isEqualTo("a");
            assertThat(lease.getRenewTime()).isAfter(after);
            renewed.set(lease.getRenewTime());
        });
        return renewed.get();
    }

    private static LeaderElector elector(ApiClient client, String candidate) {
        return new LeaderElector(
                new LeaderElectionConfig(
                        new io.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock(
                                NAMESPACE, OFFICIAL, candidate, client),
                        LEASE,
                        RENEW,
                        RETRY));
    }

    private CompletableFuture<?> stand(String candidate) {
        return fabric8.leaderElector()
                .withConfig(
                        new LeaderElectionConfigBuilder()
                                .withName("election")
                                .withLock(new LeaseLock(NAMESPACE, "fabric8", candidate))
                                .withLeaseDuration(LEASE)
                                .withRenewDeadline(RENEW)
                                .withRetryPeriod(RETRY)
                                .withReleaseOnCancel(true)
                                .withLeaderCallbacks(
                                        new LeaderCallbacks(
                                                () -> leaders.add(candidate), () -> {}, id -> {}))
                                .build())
                .build()
                .start();
    }
}
