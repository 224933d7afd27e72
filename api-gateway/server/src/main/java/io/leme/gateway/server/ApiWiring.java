package io.leme.gateway.server;

import io.leme.client.error.StoreException;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authz.rbac.BootstrapRoles;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.telemetry.QueueMetrics;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.QueueObserver;
import io.leme.machinery.workqueue.WorkGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/// Everything behind the HTTP handlers, as the results of its four stages.
record ApiWiring(
        WiringContext context,
        AdvertisedAddress address,
        StorageStage storage,
        AccessStage access,
        RegistryStage registry,
        ControllerStage controllers,
        AuditTrail audit)
        implements AutoCloseable {
    /// Pause between two checks whether the caches are filled.
    private static final Duration CACHE_WAIT = Duration.ofMillis(10);

    /// Waits for the store, then starts to serve its objects. If a stage fails, all that was
    /// started is closed.
    ///
    /// @param port that was opened
    /// @throws IOException if the store refuses the gateway or its writes
    static ApiWiring open(ServerSettings settings, int port, WiringContext context)
            throws IOException, InterruptedException {
        try {
            return ScopedValue.where(QueueObserver.SOURCE, new QueueMetrics(context.metrics()))
                    .where(WorkGate.OF_CONTROLLERS, context.gate())
                    .call(() -> runStages(settings, port, context));
        } catch (InterruptedException | RuntimeException e) {
            context.closer().close();
            if (e instanceof ConfigFileException) {
                throw new StartupException(String.valueOf(e.getMessage()), e);
            }
            if (e instanceof StoreException || e instanceof ApiException) {
                String endpoints = String.join(",", settings.store().endpoints());
                throw new IOException(
                        "the store at " + endpoints + " can't be used: " + StoreRetry.text(e), e);
            }
            throw e;
        }
    }

    private static ApiWiring runStages(ServerSettings settings, int port, WiringContext context)
            throws InterruptedException {
        ApiSettings api = settings.api();
        TrustSettings trust = settings.trust();
        var listen = new InetSocketAddress(settings.listen().getAddress(), port);
        var address =
                new AdvertisedAddress(
                        listen, api.advertisedAddress(), settings.serving().externalHost());
        var network = ServiceUpkeep.network(api.services());

        context.metrics().bindCertificates(new CertificateExpiries(settings)::read);
        AuditTrail audit = AuditWiring.open(settings.audit(), context);
        var storage = StorageStage.open(settings, port, context);
        var access = AccessStage.open(storage, trust, api, listen, context);
        var registry = RegistryStage.open(storage, access, network, api.release(), audit, context);
        var controllers =
                new ControllerStage.Starter(storage, access, registry, settings, context)
                        .start(address);
        return new ApiWiring(context, address, storage, access, registry, controllers, audit);
    }

    /// Begins to check the aggregated API servers, since an extension is bound by now. Waits until
    /// the bootstrap roles exist, every kind has been read into the cache, and writes are admitted.
    /// Only then does the gateway become an endpoint of the service `kubernetes`.
    void awaitReady() throws InterruptedException {
        controllers.remote().startChecks();
        if (controllers.roles().isPresent()) {
            controllers.roles().get().awaitDone();
        }
        while (cacheFault().or(this::admissionFault).isPresent()) {
            Thread.sleep(CACHE_WAIT);
        }
        controllers.services().ifPresent(ServiceUpkeep::join);
    }

    Optional<String> storeFault() {
        return storage.fault();
    }

    Optional<String> cacheFault() {
        return unless(
                storage.caches().isReady(), "not every kind has been read from the store yet");
    }

    Optional<String> admissionFault() {
        return unless(
                access.admission().gate().isOpen(),
                "policies, webhooks, roles and API services are being read");
    }

    Optional<String> rolesFault() {
        return unless(
                controllers.roles().map(BootstrapRoles::isDone).orElse(true),
                "the standard roles are being created");
    }

    private static Optional<String> unless(boolean done, String fault) {
        return done ? Optional.empty() : Optional.of(fault);
    }

    @Override
    public void close() {
        context.closer().close();
    }
}
