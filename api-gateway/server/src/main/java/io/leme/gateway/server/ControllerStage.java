package io.leme.gateway.server;

import io.leme.common.file.ReloadedFile;
import io.leme.common.lifecycle.Closer;
import io.leme.common.tls.Identity;
import io.leme.gateway.admission.AdmissionGate;
import io.leme.gateway.aggregation.RemoteServers;
import io.leme.gateway.authz.rbac.BootstrapRoles;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.FrontProxySettings;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.config.ServiceSettings;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.controller.AuthorityBundle;
import io.leme.gateway.controller.EventTtlController;
import io.leme.gateway.controller.LocalApiServices;
import io.leme.gateway.controller.NamespaceController;
import io.leme.gateway.controller.NamespaceControllerSettings;
import io.leme.gateway.controller.PolicyStatusController;
import io.leme.gateway.controller.ReadyNodeController;
import io.leme.gateway.controller.StorageProtectionController;
import io.leme.gateway.controller.apiserver.KeyFingerprints;
import io.leme.gateway.controller.garbage.GarbageCollector;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.RuleListener;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.machinery.meta.BuiltInController;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.workqueue.PeriodicTask;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The last stage: the controllers of every gateway, and the informers of the rules that open the
/// gate of admission.
///
/// @param freshness holds up requests while the cached rules are too old
/// @param roles creates the standard roles; empty if the gateway changes nothing by itself
/// @param services keeps the allocations and the service `kubernetes`; empty likewise
/// @param remote the aggregated API servers
record ControllerStage(
        RuleFreshness freshness,
        Optional<BootstrapRoles> roles,
        Optional<ServiceUpkeep> services,
        RemoteServers remote) {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerStage.class);
    private static final Duration FIRST_READ = Duration.ofSeconds(3);

    /// Starts the stage.
    static final class Starter {
        private final StorageStage storage;
        private final AccessStage access;
        private final RegistryStage registry;
        private final ServerSettings settings;
        private final Activity activity;
        private final TrustSettings trust;
        private final Closer closer;
        private final Lifecycle lifecycle;
        private final InstantSource wallClock;
        private final LongSupplier nanoTime;

        /// Whether the work of a controller manager is left undone.
        private final boolean withoutControllers;

        /// The optional controllers that run.
        private final Set<BuiltInController> enabled;

        /// Creates the objects that every cluster has.
        Starter(
                StorageStage storage,
                AccessStage access,
                RegistryStage registry,
                ServerSettings settings,
                WiringContext context)
                throws InterruptedException {
            this.storage = storage;
            this.access = access;
            this.registry = registry;
            this.settings = settings;
            this.activity = settings.api().activity();
            this.trust = settings.trust();
            this.closer = context.closer();
            this.lifecycle = context.lifecycle();
            this.wallClock = context.wallClock();
            this.nanoTime = context.nanoTime();
            var system = new SystemObjectsBootstrap(registry.builtIn().catalog());
            if (activity.maintains()) {
                storage.retry().untilDone(system::run);
            }
            boolean takenOver =
                    activity.upkeep() == Activity.Upkeep.UNLESS_TAKEN_OVER && system.isTakenOver();
            if (takenOver) {
                LOG.info("The cluster has a controller manager, so no built-in controller runs.");
            }
            this.withoutControllers = takenOver || !activity.maintains();
            this.enabled = withoutControllers ? Set.of() : settings.controllers();
        }

        ControllerStage start(AdvertisedAddress address) throws InterruptedException {
            Optional<ServiceUpkeep> services =
                    activity.maintains() ? Optional.of(publishGateway(address)) : Optional.empty();
            List<ResourceInformer> deciding = new ArrayList<>(registry.roleInformers());
            deciding.addAll(access.rules().follow(builtIn()));
            var rules = new RuleCaches(storage.caches(), deciding, storage.stores()::endpointsOf);
            var freshness =
                    new RuleFreshness(
                            rules, settings.api().maxRuleAge(), nanoTime, storage.openedNanos());
            closer.add(freshness);
            Optional<BootstrapRoles> roles =
                    activity.maintains()
                            ? Optional.of(access.authorization().startRoles(enabled, builtIn()))
                            : Optional.empty();
            // A controller that does not know a kind would count none of its objects, and leave
            // them in a deleted namespace.
            serveCustomKinds();
            RemoteServers remote = closer.add(remoteServers());
            startControllers(remote);
            if (activity.callsServers()) {
                deciding.add(followApiServices(remote));
            }
            // The custom kinds, which may be those of parameters, are served by now. Namespaces,
            // quotas and all else that plugins look up are refused until their caches are filled.
            AdmissionGate gate = access.admission().gate();
            gate.openWhen(() -> deciding.stream().allMatch(ResourceInformer::isSynced));
            return new ControllerStage(freshness, roles, services, remote);
        }

        /// Tells pods how to reach the gateway, and other gateways which keys it has.
        private ServiceUpkeep publishGateway(AdvertisedAddress address) {
            ServiceSettings services = settings.api().services();
            var server =
                    new ServiceUpkeep.Server(
                            address.host(services.network().address().family()),
                            settings.serving().advertisedPort().orElse(address.listen().getPort()),
                            address.url(),
                            storage.connection().client(),
                            storage.caches().uncached(),
                            wallClock,
                            this::keys);
            ServiceUpkeep upkeep =
                    closer.add(ServiceUpkeep.start(registry.builtIn(), services, server));
            lifecycle.onShutdown("endpoints", upkeep::leave);
            return upkeep;
        }

        private KeyFingerprints keys() {
            return new KeyFingerprints(
                    access.authentication().accounts().publicKeys().findValuesAsText("kid"),
                    storage.encryption().configuration().hash());
        }

        /// Returns when the stored custom kinds are served.
        private void serveCustomKinds() {
            ServedCatalog catalog = registry.catalog();
            Consumer<ResourceCatalog> published =
                    all -> {
                        catalog.setStored(all);
                        access.quotas().follow(all);
                    };
            Optional<LocalApiServices> local =
                    activity.maintains()
                            ? Optional.of(closer.add(LocalApiServices.start(catalog.local())))
                            : Optional.empty();
            published =
                    published.andThen(
                            _ -> local.ifPresent(each -> each.follow(catalog::registered)));
            if (enabled.contains(BuiltInController.GARBAGE)) {
                GarbageCollector collector =
                        closer.add(
                                GarbageCollector.start(
                                        builtIn(),
                                        storage.caches()::hasUnreadable,
                                        storage::emptyIn));
                published = published.andThen(collector::follow);
            }
            ResourceDependencies shared = registry.builtIn().dependencies();
            closer.add(
                    CustomResourceDefinitionController.start(
                            builtIn(),
                            shared,
                            storage.caches(),
                            access.services(),
                            published,
                            activity));
            // Without definitions nothing is published, and leftovers have to go all the same.
            local.ifPresent(each -> each.follow(catalog::registered));
        }

        private void startControllers(RemoteServers remote) {
            if (enabled.contains(BuiltInController.QUOTAS)) {
                access.quotas().start();
            }
            ResourceDependencies shared = registry.builtIn().dependencies();
            InstantSource clock = shared.clock();
            ServedCatalog catalog = registry.catalog();
            Duration eventTtl = settings.storage().eventTtl();
            if (activity.maintains() && eventTtl.isPositive()) {
                InstantSource steady = EventTtlController.withoutSteps(clock, wallClock, nanoTime);
                closer.add(EventTtlController.start(builtIn(), steady, eventTtl));
            }
            if (activity.maintains()) {
                startNamespacesAndAuthorities(clock, remote);
            }
            if (withoutControllers) {
                return;
            }
            Map<String, BuiltInController> protections =
                    Map.of(
                            "persistentvolumeclaims",
                            BuiltInController.CLAIM_PROTECTION,
                            "persistentvolumes",
                            BuiltInController.VOLUME_PROTECTION,
                            "volumeattributesclasses",
                            BuiltInController.ATTRIBUTES_CLASS_PROTECTION);
            closer.add(
                    StorageProtectionController.start(
                            builtIn(), plural -> enabled.contains(protections.get(plural))));
            if (enabled.contains(BuiltInController.NODE_LIFECYCLE)) {
                closer.add(ReadyNodeController.start(builtIn()));
            }
            if (enabled.contains(BuiltInController.POLICY_STATUS)) {
                closer.add(PolicyStatusController.start(catalog, shared.schemas()));
            }
        }

        /// Also tells pods and aggregated API servers how to verify the gateway and its callers.
        private void startNamespacesAndAuthorities(InstantSource clock, RemoteServers remote) {
            var authorities = new AuthorityPublisher(builtIn(), trust, wallClock, nanoTime);
            Optional<NamespaceController> namespaces =
                    withoutControllers
                            ? Optional.empty()
                            : Optional.of(
                                    closer.add(
                                            NamespaceController.start(
                                                    registry.catalog(),
                                                    namespaceSettings(authorities::root, remote),
                                                    NamespaceController.DELETION_DELAY,
                                                    clock)));
            Runnable onChange = () -> namespaces.ifPresent(NamespaceController::resync);
            closer.add(
                    PeriodicTask.start(
                            "authority-publisher",
                            ReloadedFile.INTERVAL,
                            () -> authorities.sync(onChange)));
        }

        private NamespaceControllerSettings namespaceSettings(
                Supplier<AuthorityBundle> root, RemoteServers remote) {
            return new NamespaceControllerSettings(
                    enabled.contains(BuiltInController.NAMESPACE),
                    enabled.contains(BuiltInController.SERVICE_ACCOUNT),
                    trust.rootAuthority()
                            .filter(_ -> enabled.contains(BuiltInController.ROOT_AUTHORITY))
                            .map(_ -> root),
                    api -> !activity.callsServers() || remote.servesNothing(api),
                    storage::emptyIn);
        }

        private RemoteServers remoteServers() {
            var lookup = new CatalogLookup(registry.catalog());
            Optional<ReloadedFile<Identity>> identity =
                    trust.frontProxy()
                            .flatMap(FrontProxySettings::clientIdentity)
                            .map(IdentityFiles::reloaded);
            return new RemoteServers(
                    lookup,
                    access.services(),
                    activity.maintains() ? lookup : (_, _, _) -> OptionalLong.empty(),
                    () -> identity.map(ReloadedFile::latest),
                    wallClock,
                    registry.catalog()::setRemote);
        }

        /// Starts to watch the `APIService` objects, and waits briefly for the stored ones, because
        /// a client takes 404 for the news that an object is gone.
        private ResourceInformer followApiServices(RemoteServers remote)
                throws InterruptedException {
            Resource services = builtIn().find(LocalApiServices.RESOURCE).orElseThrow();
            var informer = closer.add(ResourceInformer.start(services, new RuleListener(remote)));
            var _ = informer.awaitSynced(FIRST_READ);
            return informer;
        }

        private ResourceCatalog builtIn() {
            return registry.builtIn().catalog();
        }
    }

    /// The caches that authorization and admission depend on.
    ///
    /// @param informers of roles, policies, webhooks and their bindings
    /// @param storeOf gives equal values for the resources of one store
    record RuleCaches(
            CachedObjectStores caches,
            List<ResourceInformer> informers,
            Function<GroupResource, ?> storeOf)
            implements RuleFreshness.Confirmation {
        private static final Duration INFORMER_WAIT = Duration.ofSeconds(1);

        /// Authentication and admission read these straight from their caches.
        private static final Set<GroupResource> LOOKED_UP =
                Set.of(
                        new GroupResource("", "serviceaccounts"),
                        new GroupResource("", "namespaces"),
                        new GroupResource("", "resourcequotas"),
                        new GroupResource("", "limitranges"));

        RuleCaches {
            informers = List.copyOf(informers);
        }

        @Override
        public boolean confirm() throws InterruptedException {
            Set<GroupResource> types = new HashSet<>(LOOKED_UP);
            informers.forEach(each -> types.add(each.groupResource()));
            // Each store has its own revisions.
            for (List<GroupResource> ofStore :
                    types.stream().collect(Collectors.groupingBy(storeOf)).values()) {
                if (!caches.confirm(Set.copyOf(ofStore))) {
                    return false;
                }
            }
            for (ResourceInformer each : informers) {
                if (!each.awaitState(caches.objectsOf(each.groupResource()), INFORMER_WAIT)) {
                    return false;
                }
            }
            return true;
        }
    }
}
