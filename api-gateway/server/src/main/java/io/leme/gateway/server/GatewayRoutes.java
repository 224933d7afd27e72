package io.leme.gateway.server;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authz.rbac.KubeletClientBinding;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.http.CatalogHandler;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Routes;
import io.leme.gateway.http.connect.Backends;
import io.leme.gateway.http.connect.ConnectHandler;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.http.discovery.DiscoveryHandler;
import io.leme.gateway.http.discovery.IssuerDiscovery;
import io.leme.gateway.http.discovery.RootPathsHandler;
import io.leme.gateway.http.forward.ForwardingHandler;
import io.leme.gateway.http.openapi.OpenApiDocuments;
import io.leme.gateway.http.openapi.OpenApiV2Handler;
import io.leme.gateway.http.openapi.OpenApiV3Handler;
import io.leme.gateway.http.probe.HealthCheck;
import io.leme.gateway.http.probe.HealthHandler;
import io.leme.gateway.http.probe.MetricsHandler;
import io.leme.gateway.http.probe.VersionHandler;
import io.leme.gateway.http.resource.ResourceHandler;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.webhook.ConversionWarnings;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiErrors;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The paths of the gateway and their handlers.
final class GatewayRoutes {

    private GatewayRoutes() {}

    /// The routes before the store is available: health and version. Every other path answers 503
    /// with a `Retry-After`.
    static Handler beforeStart(ReadinessChecks checks, Features features) {
        Handler unavailable =
                _ -> {
                    throw ApiErrors.retryLater("the gateway is waiting for its store");
                };
        Map<String, Handler> others = probes(List.of(), checks, features);
        for (String root : List.of("/api", "/apis", "/openapi", "/metrics")) {
            others.put(root, unavailable);
        }
        var routes = new Routes(unavailable, others);
        // A client of keys would take 404 for a key that does not exist.
        return exchange ->
                (KeyApi.isFor(exchange.request()) ? unavailable : routes).handle(exchange);
    }

    /// @param keysUri where others get the public keys of service account tokens; empty for here
    static Handler of(
            ApiWiring api,
            ReadinessChecks checks,
            RequestMetrics metrics,
            Optional<String> keysUri,
            KubeletSettings kubelets,
            Optional<ContainerSimulation> simulation) {
        ServedCatalog catalog = api.registry().catalog();
        Map<String, Handler> others =
                probes(checks.belowLiveness(), checks, api.context().schemas().features());
        others.putAll(descriptions(catalog::enabled, api.context().schemas(), api.address()));
        var measured = new MetricsHandler(metrics);
        others.put("/metrics", measured);
        others.put("/metrics/slis", measured);
        others.putAll(
                IssuerDiscovery.handlers(
                        api.access().authentication().accounts(),
                        keysUri.orElseGet(() -> api.address().url() + IssuerDiscovery.KEYS_PATH)));
        List<String> paths = paths(others);
        others.put(
                "/",
                new CatalogHandler<RootPathsHandler>(
                        catalog::enabled, (current, _) -> new RootPathsHandler(current, paths)));
        ConnectHandler resources = resources(api, kubelets, simulation);
        return Routes.belowRoot(
                new ForwardingHandler(
                        api.controllers().remote(),
                        version -> catalog.local().serves(version),
                        resources::charged,
                        new Routes(resources, others)));
    }

    /// The resources, with the subresources that lead to kubelets and pods.
    private static ConnectHandler resources(
            ApiWiring api, KubeletSettings kubelets, Optional<ContainerSimulation> simulation) {
        ServedCatalog catalog = api.registry().catalog();
        KindSchemas schemas = api.context().schemas();
        Handler stored =
                new ResourceHandler(
                        catalog::enabled,
                        new ObjectDecoder(schemas),
                        new PatchReader(schemas.builtIn()),
                        new ProtobufWriter(schemas.builtIn()),
                        api.context().clock(),
                        api.context().nanoTime());
        // Only simulated webhooks send warnings with their conversions.
        Handler objects =
                simulation.isEmpty()
                        ? stored
                        : exchange ->
                                ConversionWarnings.to(
                                        exchange::warn, () -> stored.handle(exchange));
        var binding = new KubeletClientBinding(catalog, api.access().authorizer());
        boolean createsRoles = api.controllers().roles().isPresent();
        var backends =
                Backends.of(
                        kubelets,
                        createsRoles ? binding::ensure : _ -> {},
                        api.context().egress().cluster());
        AdmissionChain admission = api.registry().builtIn().dependencies().admission();
        return new ConnectHandler(
                catalog::enabled, admission, backends, simulation, api.context().memory(), objects);
    }

    /// Discovery and OpenAPI, which follow the catalog.
    private static Map<String, Handler> descriptions(
            Supplier<ResourceCatalog> catalog, KindSchemas schemas, AdvertisedAddress address) {
        var writer = new ProtobufWriter(schemas.builtIn());
        var documents = new OpenApiDocuments(schemas, schemas.features().release().toString());
        Handler discovery =
                new CatalogHandler<DiscoveryHandler>(
                        catalog,
                        (current, _) ->
                                new DiscoveryHandler(
                                        current, URI.create(address.url()).getAuthority(), writer));
        Handler v3 =
                new CatalogHandler<OpenApiV3Handler>(
                        catalog,
                        (current, previous) -> new OpenApiV3Handler(current, documents, previous));
        Handler v2 =
                new CatalogHandler<OpenApiV2Handler>(
                        catalog, (current, _) -> new OpenApiV2Handler(current, documents));
        return Map.of("/api", discovery, "/apis", discovery, "/openapi/v3", v3, "/openapi/v2", v2);
    }

    /// The roots of the handlers, and the single health checks below them.
    private static List<String> paths(Map<String, Handler> handlers) {
        List<String> paths = new ArrayList<>(handlers.keySet());
        for (Handler each : handlers.values()) {
            if (each instanceof HealthHandler probe) {
                paths.addAll(probe.checkPaths());
            }
        }
        return paths;
    }

    /// Version and health, which need no authentication.
    private static Map<String, Handler> probes(
            List<HealthCheck> belowLiveness, ReadinessChecks checks, Features features) {
        Map<String, Handler> probes = new HashMap<>();
        probes.put("/version", new VersionHandler(features));
        probes.put("/livez", new HealthHandler("livez", List.of(HealthCheck.PING), belowLiveness));
        probes.put("/healthz", new HealthHandler("healthz", checks.all()));
        probes.put("/readyz", new HealthHandler("readyz", checks.readiness()));
        return probes;
    }
}
