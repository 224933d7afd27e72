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
import io.leme.machinery.codec.FragmentCache;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Dispatches requests for resources to the handler of their verb.
///
/// As in kube-apiserver, an unknown path gets a Status in a built-in group and version, and plain
/// text in all others.
///
/// The catalog follows the definitions of custom resources with a delay. Each write compares the
/// version of its definition in the store, and an answer without a write is confirmed by a read. A
/// request that an outdated definition has decided is decided again.
public final class ResourceHandler implements Handler {
    private static final long FRAGMENT_BYTES =
            Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 64);

    private static final int MAX_DECISIONS = 4;

    /// The errors that an outdated definition can cause. A request that fails with one has written
    /// nothing, so it is safe to repeat.
    private static final List<StatusReason> BY_DEFINITION =
            List.of(
                    StatusReason.BAD_REQUEST,
                    StatusReason.INVALID,
                    StatusReason.FORBIDDEN,
                    StatusReason.NOT_FOUND,
                    StatusReason.SERVICE_UNAVAILABLE);

    private final Supplier<ResourceCatalog> catalogs;
    private final CurrentCatalog current;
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
        this.current = new CurrentCatalog(catalogs);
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
        if (resource.isPresent() && writer.supports(resource.get().definition().kind())) {
            return serve(exchange, info, resource.get());
        }
        if (resource.isEmpty()) {
            requireCustomVersion(catalog, info);
        }
        if (resource.filter(each -> ResourceRoutes.isInScope(info, each.definition())).isEmpty()
                || (!info.isReading() && exchange.request().query().first("dryRun").isPresent())) {
            resource = findCurrent(info);
        }
        List<String> warnings = exchange.warnings();
        for (int decisions = 1; resource.isPresent(); decisions++) {
            try {
                return serve(exchange, info, resource.get());
            } catch (ApiException refusal) {
                Optional<Resource> used = resource;
                if (decisions < MAX_DECISIONS && mayDependOnDefinition(refusal, exchange, info)) {
                    resource = findCurrent(info);
                }
                if (resource.equals(used)) {
                    throw refusal;
                }
                exchange.resetWarnings(warnings);
            }
        }
        return NotFoundPage.reply();
    }

    private Optional<Resource> findCurrent(RequestInfo.OfResource info) {
        var path = new GroupVersionResource(info.group(), info.version(), info.resource());
        return info.resource().isEmpty() ? Optional.empty() : current.await(path).find(path);
    }

    private static boolean mayDependOnDefinition(
            ApiException refusal, Exchange exchange, RequestInfo.OfResource info) {
        if (refusal.is(StatusReason.NOT_FOUND) && info.subresource().isEmpty()) {
            return !info.isReading() && !info.verb().equals("delete");
        }
        // Server-side apply, which is safe to repeat, refuses an unknown field with 500.
        return BY_DEFINITION.stream().anyMatch(refusal::is)
                || (refusal.status().code() == StatusReason.INTERNAL_ERROR.code()
                        && PatchType.ofContentType(exchange.request().header("content-type"))
                                .equals(Optional.of(PatchType.APPLY)));
    }

    private Reply serve(Exchange exchange, RequestInfo.OfResource info, Resource resource) {
        ResourceDefinition definition = resource.definition();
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
        var call = new ResourceCall(exchange, info, exchange.decorated(resource));
        ResourceAudit.deprecated(call);
        return info.isReading() ? verb.apply(call) : call.author().around(() -> verb.apply(call));
    }

    private void requireCustomVersion(ResourceCatalog catalog, RequestInfo.OfResource info) {
        var version = new GroupVersion(info.group(), info.version());
        if (catalog.fixed().stream()
                .map(Resource::definition)
                .anyMatch(each ->
                        each.resource().groupVersion().equals(version)
                                && writer.supports(each.kind()))) {
            throw RouteErrors.notFound();
        }
    }
}
