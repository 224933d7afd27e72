package io.leme.gateway.inprocess;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.audit.AuditedObject;
import io.leme.gateway.audit.AuditedRequest;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.http.resource.ListDocument;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceList;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.RandomUuid;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A request from within the process, as its audit events show it. They have the URI that the same
/// request would have over HTTP, and no source address.
///
/// @param verb as authorization names it
/// @param target what the path names
/// @param userAgent the field manager of the caller
record InProcessCall(
        User user, String userAgent, String verb, AuditedObject target, boolean dryRun) {
    private static final int OK = 200;
    private static final int CREATED = 201;

    /// Does the work, and records the request with what the work returns or throws.
    ///
    /// @param body the patch or the object that the request sends, if any
    <T> T record(AuditTrail trail, @Nullable JsonNode body, Supplier<T> work) {
        RequestAudit audit = receive(trail);
        Supplier<T> withBody =
                () -> {
                    if (body != null && verb.equals("patch")) {
                        audit.setRequestPatch(body);
                    } else if (body instanceof ObjectNode object) {
                        audit.setRequestObject(object);
                    }
                    return work.get();
                };
        WriteAuthor author = WriteAuthor.current().withAuditId(audit.id());
        T result = author.around(() -> within(audit, withBody));
        if (audit.records(AuditLevel.METADATA)) {
            respond(audit, result);
            audit.complete();
        }
        return result;
    }

    /// Records `RequestReceived`.
    RequestAudit receive(AuditTrail trail) {
        GroupVersionResource resource = target.resource();
        boolean isNamespace =
                resource.group().isEmpty() && resource.resource().equals("namespaces");
        AuditedObject object =
                isNamespace
                        ? new AuditedObject(
                                resource, target.subresource(), target.name(), target.name())
                        : target;
        boolean watch = verb.equals("watch");
        String path = path();
        String query = watch ? "?watch=true" : "";
        RequestAudit audit =
                trail.open(
                        new AuditedRequest(
                                RandomUuid.of(ThreadLocalRandom.current()).toString(),
                                path + (dryRun ? "?dryRun=All" : query),
                                path,
                                verb,
                                Optional.of(object),
                                List.of(),
                                userAgent,
                                watch));
        audit.receive(user);
        return audit;
    }

    /// Does work for a request, and ends its audit if the work fails.
    static <T> T within(RequestAudit audit, Supplier<T> work) {
        try {
            return audit.annotations().around(work);
        } catch (RuntimeException | Error failure) {
            audit.fail(failure);
            throw failure;
        }
    }

    private String path() {
        GroupVersionResource resource = target.resource();
        var path = new StringBuilder(resource.group().isEmpty() ? "/api" : "/apis");
        String scope = target.namespace().isEmpty() ? "" : "namespaces";
        for (String segment :
                List.of(
                        resource.group(),
                        resource.version(),
                        scope,
                        target.namespace(),
                        resource.resource(),
                        target.name(),
                        target.subresource())) {
            if (!segment.isEmpty()) {
                path.append('/').append(segment);
            }
        }
        return path.toString();
    }

    private void respond(RequestAudit audit, Object result) {
        switch (result) {
            case ApiObject object -> respondWith(audit, object);
            case Resource.Written written -> respondWith(audit, written.object());
            case DeleteOutcome.LastState(ApiObject object) -> respondWith(audit, object);
            case DeleteOutcome.Gone(ApiStatus status) -> audit.setResponseObject(status.toJson());
            case ObjectNode tree -> audit.setResponseObject(tree);
            case ResourceList list -> audit.setResponseList(list.items(), out -> write(list, out));
            default -> throw new IllegalArgumentException("no response: " + result.getClass());
        }
        boolean created = result instanceof Resource.Written written && written.created();
        audit.respond(created || verb.equals("create") ? CREATED : OK);
    }

    private static void respondWith(RequestAudit audit, ApiObject object) {
        if (audit.records(AuditLevel.REQUEST_RESPONSE)) {
            audit.setResponseObject(object.json());
        }
    }

    private static void write(ResourceList list, OutputStream out) throws IOException {
        ObjectNode head =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("kind", list.listKind())
                        .put("apiVersion", list.groupVersion().toString());
        head.putObject("metadata").put("resourceVersion", Long.toString(list.resourceVersion()));
        new ListDocument(head, "items", list.items(), (item, to) -> to.write(item.json()))
                .writeJson(out);
    }
}
