package io.leme.gateway.server;

import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.ServerSettings;
import io.leme.gateway.controller.ResourceQuotaController;
import io.leme.gateway.controller.apiserver.IdentityLease;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.keys.KeyApi;
import io.leme.gateway.keys.grpc.Gateways;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyLimits;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.etcd.GrpcSpaceWatches;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.workqueue.WorkGate;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// Connects the keys of applications with the store of the namespaces.
///
/// @param gateways as etcd's clients see them
/// @param changes counts those that end a kept decision; empty if none may be kept
record KeyWiring(KeyApi api, Gateways gateways, Optional<LongSupplier> changes) {
    /// Keys have connections of their own, so that the store shares itself between them and
    /// objects.
    static KeyWiring open(ServerSettings settings, ApiWiring wiring) {
        WiringContext context = wiring.context();
        ResourceStores stores = wiring.storage().stores();
        List<String> endpoints = stores.endpointsOf(ObjectLookup.NAMESPACES.groupResource());
        StoreConnection connection =
                context.closer()
                        .add(
                                StoreConnection.to(
                                        settings.store().at(endpoints), context.wallClock()));
        Activity activity = settings.api().activity();
        ServedCatalog catalog = wiring.registry().catalog();
        var store =
                new KeyCalls(
                        connection.client(), activity.writable(), context.gate(), context.memory());
        LongSupplier oldest =
                endpoints.equals(settings.store().endpoints()) ? stores.window()::oldest : () -> 0;
        var spaces =
                new SpaceContext(
                        store,
                        new GrpcSpaceWatches(connection.client()),
                        settings.store().prefix(),
                        catalog,
                        context.closer()
                                .add(new KeyLimits().follow(core("resourcequotas", wiring))),
                        oldest,
                        context.nanoTime(),
                        new SecureRandom());
        ResourceQuotaController quotas = wiring.access().quotas();
        KeyApi api =
                context.closer()
                        .add(
                                ScopedValue.where(WorkGate.OF_CONTROLLERS, context.gate())
                                        .call(() ->
                                                new KeyApi(
                                                        spaces,
                                                        activity.maintains(),
                                                        quotas::recount)));
        quotas.countAlso(KeyLimits::isName, api.spaces()::usage);
        // Like `stores`, because it would otherwise be the only resource of a group that
        // kube-apiserver does not have.
        if (settings.storage().history().isOn() || settings.serving().browsers().console()) {
            catalog.addComputed(List.of(KeyApi.discovered()));
        }
        var lookup = new CatalogLookup(catalog);
        return new KeyWiring(
                api,
                new Gateways(
                        wiring.address().url(),
                        () -> IdentityLease.urls(lookup, context.wallClock().instant()),
                        () ->
                                lookup.namespace("kube-system")
                                        .map(each -> ObjectMeta.of(each).uid())
                                        .orElse("")),
                wiring.access()
                        .authorization()
                        .changes()
                        .map(roles -> withTokens(roles, wiring.storage().caches())));
    }

    /// Adds the changes of objects that tokens depend on. Pods and nodes are left out, because
    /// their constant changes would end all kept decisions.
    private static LongSupplier withTokens(LongSupplier roles, CachedObjectStores caches) {
        LongSupplier accounts = caches.changeCountOf(new GroupResource("", "serviceaccounts"));
        LongSupplier secrets = caches.changeCountOf(new GroupResource("", "secrets"));
        return () -> roles.getAsLong() + accounts.getAsLong() + secrets.getAsLong();
    }

    private static Resource core(String plural, ApiWiring wiring) {
        return wiring.registry()
                .catalog()
                .get()
                .find(new GroupVersionResource("", "v1", plural))
                .orElseThrow();
    }

    /// @param filters builds the full chain around a handler
    /// @param front does to a request what the port does before the handler
    /// @param intercepted whether every request has to reach the filters
    KeyApi.Port before(
            Handler others,
            UnaryOperator<Handler> filters,
            HandlerChain.Parts parts,
            WiringContext context,
            UnaryOperator<Request> front,
            boolean intercepted) {
        KindSchemas schemas = context.schemas();
        var writer = new ProtobufWriter(schemas.builtIn());
        return api.before(
                others,
                new KeyFilters.Chains(
                        parts.authenticator(),
                        filters,
                        handler -> HandlerChain.authenticated(handler, parts, writer),
                        handler -> HandlerChain.recheck(handler, parts, schemas.features())),
                gateways,
                parts.rules()::isConfirmed,
                changes.filter(_ -> !intercepted)
                        .map(each ->
                                new KeptDecisions(
                                        parts,
                                        schemas.features(),
                                        context.metrics(),
                                        each,
                                        context.nanoTime())),
                front);
    }
}
