package io.leme.gateway.server;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.gateway.aggregation.ClusterServices;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authz.ActivityLimits;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.TrustSettings;
import io.leme.gateway.controller.QuotaFences;
import io.leme.gateway.controller.ResourceQuotaController;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.CatalogTypes;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The second stage: authentication, authorization and admission. It has read no object yet, so no
/// role allows anything, and the gate of admission is closed.
///
/// @param catalog through which this stage reads objects
/// @param authorizer of requests
/// @param quotas not started yet; admission asks it to recount
/// @param services finds the services of webhooks and of aggregated API servers
/// @param simulation is bound to the gateway's extension later
record AccessStage(
        DeferredCatalog catalog,
        AuthenticationWiring authentication,
        AuthorizationWiring authorization,
        Authorizer authorizer,
        AdmissionRules rules,
        AdmissionWiring.Chains admission,
        ResourceQuotaController quotas,
        ServiceResolver services,
        DeferredSimulation simulation) {
    /// @param listen the gateway's own port
    static AccessStage open(
            StorageStage storage,
            TrustSettings trust,
            ApiSettings api,
            InetSocketAddress listen,
            WiringContext context) {
        Closer closer = context.closer();
        var catalog = new DeferredCatalog();
        var lookup = new CatalogLookup(catalog);
        var authentication = AuthenticationWiring.of(trust, api, lookup, context);
        var fences = new QuotaFences(storage.caches().uncached());
        var quotas =
                closer.add(
                        new ResourceQuotaController(
                                catalog, fences, context.clock(), context.nanoTime()));
        var authorization =
                new AuthorizationWiring(
                        api.authorization(),
                        api.anonymous(),
                        api.release().features(),
                        closer,
                        new AuthorizationWiring.WebhookContext(
                                context.nanoTime(), context.egress().controlPlane()));

        Authorizer authorizer = authorization.authorizer();
        var simulation = new DeferredSimulation();
        ServiceResolver services =
                services(api.routing(), context.egress(), listen, lookup, simulation);
        var types = new CatalogTypes(catalog, context.schemas());
        var inputs =
                new AdmissionWiring.Inputs(
                        admission(api),
                        api.release(),
                        lookup,
                        authorizer,
                        context.metrics(),
                        new SecureRandom(),
                        context.nanoTime());
        var rules = closer.add(new AdmissionRules(inputs, types, services));
        AdmissionWiring.Chains admission =
                new AdmissionWiring(inputs).beginningWith(simulation).chains(rules, quotas);
        return new AccessStage(
                catalog,
                authentication,
                authorization,
                ActivityLimits.around(api.activity(), authorizer),
                rules,
                admission,
                quotas,
                services,
                simulation);
    }

    private static AdmissionSettings admission(ApiSettings api) {
        if (api.activity().callsServers()) {
            return api.admission();
        }
        Set<BuiltInPlugin> plugins = new HashSet<>(api.admission().plugins());
        plugins.remove(BuiltInPlugin.MUTATING_WEBHOOK);
        plugins.remove(BuiltInPlugin.VALIDATING_WEBHOOK);
        return new AdmissionSettings(plugins, api.admission().privilegedPods());
    }

    private static ServiceResolver services(
            ApiSettings.ServiceRouting routing,
            EgressSelector egress,
            InetSocketAddress listen,
            CatalogLookup lookup,
            SimulatedServices simulation) {
        ClusterServices.Target target =
                routing.endpoints()
                        ? ClusterServices.Target.ENDPOINT
                        : ClusterServices.Target.CLUSTER_IP;
        var cluster =
                new ClusterServices(
                        lookup,
                        simulation,
                        new ClusterServices.Routing(target, egress),
                        listen,
                        InetAddress::getByName,
                        new Random());
        return routing.dnsFirst() ? cluster.afterDns() : cluster;
    }

    Authenticator authenticator() {
        return authentication.authenticator();
    }

    /// What an extension adds to the stages that were built before it: its Services and its
    /// admission plugin. Until it is bound, and in a gateway without one, it does nothing.
    ///
    /// Threads: any.
    static final class DeferredSimulation implements SimulatedServices, AdmissionPlugin {
        private volatile SimulatedServices services = SimulatedServices.NONE;
        private volatile @Nullable AdmissionPlugin admission;

        void bind(SimulatedServices simulated, Optional<AdmissionPlugin> plugin) {
            admission = plugin.orElse(null);
            services = simulated;
        }

        @Override
        public Optional<ServiceBackend> backend(NamespacedName service, int port)
                throws IOException {
            return services.backend(service, port);
        }

        @Override
        public void mutate(AdmissionRequest request, MutationRounds rounds) {
            AdmissionPlugin plugin = admission;
            if (plugin != null) {
                plugin.mutate(request, rounds);
            }
        }

        @Override
        public void validate(AdmissionRequest request) {
            AdmissionPlugin plugin = admission;
            if (plugin != null) {
                plugin.validate(request);
            }
        }
    }
}
