package io.leme.gateway.http.resource;

import io.leme.gateway.codec.ObjectDecoder;
import io.leme.gateway.codec.ProtobufWriter;
import io.leme.gateway.codec.patch.PatchReader;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.meta.GroupVersion;
import io.leme.gateway.meta.GroupVersionResource;
import io.leme.gateway.meta.status.RouteErrors;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Dispatches requests for resources to the handler of their verb.
///
/// As in kube-apiserver, an unknown path gets a Status in a built-in group and version, and plain
/// text in all others.
public final class ResourceHandler implements Handler {
    private static final int LONGEST_PATH = 3;

    private final Supplier<ResourceCatalog> catalogs;
    private final Map<String, VerbHandler> verbs;
    private final ProtobufWriter writer;

    public ResourceHandler(
            Supplier<ResourceCatalog> catalogs,
            ObjectDecoder decoder,
            PatchReader patches,
            ProtobufWriter writer,
            InstantSource clock) {
        this.catalogs = catalogs;
        this.writer = writer;
        var responses = new ResponseEncoder(writer, clock);
        var bodies = new RequestBodyDecoder(decoder);
        this.verbs =
                Map.of(
                        "get", new GetHandler(responses),
                        "list", new ListHandler(responses),
                        "watch", new WatchHandler(writer, responses, clock),
                        "create", new CreateHandler(bodies, responses),
                        "update", new UpdateHandler(bodies, responses),
                        "patch", new PatchHandler(patches, bodies, responses),
                        "delete", new DeleteHandler(bodies, responses),
                        "deletecollection", new DeleteCollectionHandler(bodies, responses));
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!(exchange.info() instanceof RequestInfo.OfResource info)) {
            return NotFoundPage.reply();
        }
        Optional<Resource> resource =
                catalogs.get()
                        .find(
                                new GroupVersionResource(
                                        info.group(), info.version(), info.resource()));
        if (resource.isEmpty() || !isServed(info, resource.get().definition())) {
            if (isBuiltIn(info)) {
                throw RouteErrors.notFound();
            }
            return NotFoundPage.reply();
        }
        exchange.markServed();
        String deprecation = resource.get().definition().deprecation();
        if (!deprecation.isEmpty()) {
            exchange.warn(deprecation);
        }

        VerbHandler verb = verbs.get(info.verb());
        if (verb == null || !isAllowed(info, resource.get().definition())) {
            throw RouteErrors.methodNotAllowed();
        }
        return verb.handle(new ResourceCall(exchange, info, resource.get()));
    }

    private boolean isBuiltIn(RequestInfo.OfResource info) {
        return catalogs.get().of(new GroupVersion(info.group(), info.version())).stream()
                .anyMatch(each -> writer.supports(each.definition().kind()));
    }

    /// Whether the resource has such a path.
    private static boolean isServed(RequestInfo.OfResource info, ResourceDefinition definition) {
        boolean hasNamespace = !info.namespace().isEmpty();
        boolean ofNamespaces = definition.resource().resource().equals("namespaces");
        boolean named = info.depth() > 1;
        if (info.depth() > LONGEST_PATH
                || (hasNamespace && !definition.namespaced() && !ofNamespaces)) {
            return false;
        }
        if (definition.namespaced() && named && !hasNamespace) {
            return false;
        }
        return info.subresource().isEmpty() || subresourceVerbs(info, definition).isPresent();
    }

    private static boolean isAllowed(RequestInfo.OfResource info, ResourceDefinition definition) {
        boolean everywhere = definition.namespaced() && info.namespace().isEmpty();
        return switch (info.verb()) {
            case "list", "watch" -> definition.verbs().contains(info.verb());
            case "create" ->
                    info.subresource().isEmpty()
                            ? definition.verbs().contains("create")
                                    && info.depth() == 1
                                    && !everywhere
                            : subresourceVerbs(info, definition)
                                    .orElse(List.of())
                                    .contains("create");
            case "deletecollection" ->
                    definition.verbs().contains("deletecollection") && !everywhere;
            default ->
                    info.depth() > 1
                            && subresourceVerbs(info, definition)
                                    .orElse(definition.verbs())
                                    .contains(info.verb());
        };
    }

    private static Optional<List<String>> subresourceVerbs(
            RequestInfo.OfResource info, ResourceDefinition definition) {
        return definition
                .subresource(info.subresource())
                .map(ResourceDefinition.Subresource::verbs);
    }
}
