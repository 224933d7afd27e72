package io.leme.gateway.server;

import io.leme.client.LemeClient;
import io.leme.client.error.StoreException;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.controller.apiserver.DefaultServiceCidr;
import io.leme.gateway.controller.apiserver.EndpointMembership;
import io.leme.gateway.controller.apiserver.IdentityLease;
import io.leme.gateway.controller.apiserver.KeyFingerprints;
import io.leme.gateway.controller.apiserver.KubernetesEndpoints;
import io.leme.gateway.controller.apiserver.KubernetesService;
import io.leme.gateway.controller.apiserver.MasterLeases;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.kind.network.allocation.AddressRange;
import io.leme.gateway.kind.network.allocation.AllocationRepair;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.kind.network.allocation.StoreSharing;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.etcd.EtcdExpiringKeys;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Periodically runs the controllers in `controller.apiserver` and the repair of allocations, first
/// during startup. Failures are logged, and retried in the next round.
final class ServiceUpkeep implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceUpkeep.class);

    /// A third of the time to live of a lease, so that one round may fail.
    private static final Duration ENDPOINT_INTERVAL = MasterLeases.TIME_TO_LIVE.dividedBy(3);

    /// As in kube-apiserver.
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /// kube-apiserver renews its lease of an hour every ten seconds. With that, the members of an
    /// idle cluster would hardly ever slow their heartbeats.
    private static final Duration IDENTITY_INTERVAL = Duration.ofMinutes(1);

    /// Of the identity lease of a gateway that no other machine reaches, so that it rarely writes.
    private static final Duration LOCAL_INTERVAL = Duration.ofMinutes(10);

    private static final Duration MAX_LEAVE = Duration.ofSeconds(3);

    /// The first repair may time out while the caches are filled. One that can't succeed, because a
    /// record is unreadable, must not prevent the start.
    private static final int FIRST_REPAIR_ATTEMPTS = 5;

    private final BuiltInKinds.Served builtIn;
    private final ServiceSettings settings;
    private final Server server;
    private final Optional<KubernetesEndpoints> endpoints;
    private final Closer tasks = new Closer();

    /// This gateway.
    ///
    /// @param address by which nodes and pods reach it; empty when it listens on loopback only
    /// @param url by which clients reach it
    /// @param client of the main store
    /// @param stores without caches
    record Server(
            Optional<String> address,
            int port,
            String url,
            LemeClient client,
            ObjectStores stores,
            InstantSource wallClock,
            Supplier<KeyFingerprints> keys) {}

    private ServiceUpkeep(BuiltInKinds.Served builtIn, ServiceSettings settings, Server server) {
        this.builtIn = builtIn;
        this.settings = settings;
        this.server = server;
        this.endpoints =
                server.address()
                        .map(each -> new IpAddress(InetAddress.ofLiteral(each)))
                        .filter(each ->
                                settings.reconciler() != ServiceSettings.Reconciler.NONE
                                        && fitsService(each))
                        .map(each -> endpoints(each.toString()));
    }

    static ServiceNetwork network(ServiceSettings settings) {
        return new ServiceNetwork(
                settings.networks().stream().map(AddressRange::new).toList(), settings.nodePorts());
    }

    /// To be called before any request is served, because a store may lack records of allocations.
    static ServiceUpkeep start(
            BuiltInKinds.Served builtIn, ServiceSettings settings, Server server) {
        var upkeep = new ServiceUpkeep(builtIn, settings, server);
        upkeep.startRepair();
        upkeep.startService();
        upkeep.startIdentity();
        return upkeep;
    }

    /// Makes the gateway an endpoint of the service `kubernetes`, once it is ready.
    void join() {
        endpoints.ifPresent(each -> run("kubernetes-endpoints", ENDPOINT_INTERVAL, each::sync));
    }

    /// Takes the gateway out of the endpoints. If the store does not answer, its lease expires.
    void leave() {
        endpoints.ifPresent(each -> {
            Thread leaving =
                    Thread.ofVirtual().start(() -> attempt("kubernetes-endpoints", each::leave));
            try {
                if (!leaving.join(MAX_LEAVE)) {
                    leaving.interrupt();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /// An IPv4 address among those of an IPv6 service would hide all others from its slice.
    private boolean fitsService(IpAddress address) {
        boolean fits =
                IpFamily.of(address) == IpFamily.V6
                        || builtIn.services().network().defaultFamily() == IpFamily.V4;
        if (!fits) {
            LOG.warn(
                    "The service kubernetes is IPv6, so {} is not an endpoint;"
                            + " set --advertise-address",
                    address);
        }
        return fits;
    }

    private KubernetesEndpoints endpoints(String address) {
        EndpointMembership membership =
                settings.reconciler() == ServiceSettings.Reconciler.LEASE
                        ? new MasterLeases(
                                server.stores(),
                                new EtcdExpiringKeys(server.client(), MasterLeases.TIME_TO_LIVE),
                                address,
                                sharing()::detect)
                        : new EndpointMembership.ByCount(address, settings.serverCount());
        return new KubernetesEndpoints(builtIn.catalog(), membership, address, server.port());
    }

    private void startRepair() {
        AllocationRepair repair = builtIn.services().allocators().repair();
        int failures = 0;
        while (failures < FIRST_REPAIR_ATTEMPTS && !attempt("allocations", repair::run)) {
            failures++;
        }
        repeat("allocations", AllocationRepair.INTERVAL, repair::run);
    }

    private void startService() {
        ServiceNetwork network = builtIn.services().network();
        var cidr =
                new DefaultServiceCidr(builtIn.catalog(), network, builtIn.dependencies().clock());
        var service =
                new KubernetesService(
                        builtIn.catalog(), network, server.port(), settings.kubernetesNodePort());
        run("service-cidr", INTERVAL, cidr::sync);
        attempt(
                "kubernetes-service",
                () ->
                        service.configure(
                                endpoints
                                        .map(KubernetesEndpoints::isAlone)
                                        .orElseGet(() -> !sharing().isShared())));
        repeat("kubernetes-service", INTERVAL, service::ensure);
    }

    private void startIdentity() {
        var identity =
                new IdentityLease(builtIn.catalog(), hostName(), server.port(), server.wallClock());
        run(
                "identity-lease",
                server.address().isPresent() ? IDENTITY_INTERVAL : LOCAL_INTERVAL,
                () -> identity.renew(server.keys().get(), server.url()));
        attempt(
                "key-comparison",
                () -> identity.mismatches(server.keys().get()).forEach(LOG::warn));
        run("identity-lease-collector", LOCAL_INTERVAL, identity::collectGarbage);
    }

    /// The JDK would resolve the name, which can take seconds.
    static String hostName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            return Objects.requireNonNullElse(System.getenv("HOSTNAME"), "localhost");
        }
    }

    private StoreSharing sharing() {
        return builtIn.services().allocators().sharing();
    }

    private void run(String name, Duration interval, Runnable round) {
        attempt(name, round);
        repeat(name, interval, round);
    }

    private void repeat(String name, Duration interval, Runnable round) {
        tasks.add(PeriodicTask.start(name, interval, () -> attempt(name, round)));
    }

    /// @return whether the round has succeeded
    private static boolean attempt(String name, Runnable round) {
        try {
            round.run();
            return true;
        } catch (ApiException | StoreException failure) {
            // The watches of the store report an outage, once for all.
            LOG.atLevel(StoreRetry.isOutage(failure) ? Level.DEBUG : Level.WARN)
                    .log("{} failed: {}", name, failure.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        tasks.close();
    }
}
