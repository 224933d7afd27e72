package io.leme.gateway.http.resource;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.generic.UnservedKinds;
import io.leme.machinery.codec.FragmentCache;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.status.RouteErrors;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Dispatches requests for resources to the handler of their verb.
///
/// As in kube-apiserver, an unknown path gets a Status in a built-in group and version, and plain
/// text in all others.
public final class ResourceHandler implements Handler {
    private static final long FRAGMENT_BYTES =
            Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 64);

    private final Supplier<ResourceCatalog> catalogs;
    private final Map<String, Function<ResourceCall, Reply>> verbs;
    private final ProtobufWriter writer;

    public ResourceHandler(
            Supplier<ResourceCatalog> catalogs,
            ObjectDecoder decoder,
            PatchReader patches,
            ProtobufWriter writer,
            InstantSource clock,
            LongSupplier nanoTime) {
        this.catalogs = catalogs;
        this.writer = writer;
        ProtobufWriter reusing = writer.reusing(new FragmentCache(FRAGMENT_BYTES));
        var encodings = new SharedEncodings();
        var responses = new ResponseEncoder(reusing, encodings, clock);
        var bodies = new RequestBodyDecoder(decoder);
        var simple = new VerbHandlers(bodies, responses);
        var pace = new WatchWriteInterval(nanoTime);
        var watches = new WatchHandler(reusing, responses, encodings, clock, pace);
        this.verbs =
                Map.of(
                        "get", simple::get,
                        "list", simple::list,
                        "watch", watches::handle,
                        "create", simple::create,
                        "update", simple::update,
                        "patch", new PatchHandler(patches, bodies, responses)::handle,
                        "delete", simple::delete,
                        "deletecollection", simple::deleteCollection);
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!(exchange.info() instanceof RequestInfo.OfResource info)) {
            return NotFoundPage.reply();
        }
        ResourceCatalog catalog = catalogs.get();
        Optional<Resource> resource = ResourceRoutes.find(catalog, info);
        if (resource.isEmpty()) {
            return notFound(catalog, info);
        }
        ResourceDefinition definition = resource.get().definition();
        boolean builtIn = writer.supports(definition.kind());
        if (!builtIn && !ResourceRoutes.isInScope(info, definition)) {
            return NotFoundPage.reply();
        }
        if (info.subresource().isEmpty()
                || definition.subresource(info.subresource()).isPresent()) {
            exchange.markServed();
        }
        if (!definition.deprecation().isEmpty()) {
            exchange.warn(definition.deprecation());
        }
        if (builtIn) {
            ResourceRoutes.requireBuiltIn(exchange.request().method(), info, definition);
        } else {
            ResourceRoutes.requireCustom(info, definition);
        }
        Function<ResourceCall, Reply> verb = verbs.get(info.verb());
        if (verb == null) {
            throw RouteErrors.methodNotAllowed();
        }
        var call = new ResourceCall(exchange, info, exchange.decorated(resource.get()));
        ResourceAudit.deprecated(call);
        return info.isReading() ? verb.apply(call) : call.author().around(() -> verb.apply(call));
    }

    private Reply notFound(ResourceCatalog catalog, RequestInfo.OfResource info) {
        var version = new GroupVersion(info.group(), info.version());
        if (catalog.fixed().stream()
                .map(Resource::definition)
                .anyMatch(each ->
                        each.resource().groupVersion().equals(version)
                                && writer.supports(each.kind()))) {
            throw RouteErrors.notFound();
        }
        new UnservedKinds(catalog)
                .requireAbsent(
                        new GroupVersionResource(info.group(), info.version(), info.resource()));
        return NotFoundPage.reply();
    }
}
