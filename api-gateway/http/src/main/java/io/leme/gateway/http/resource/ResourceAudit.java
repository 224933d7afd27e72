package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.VersionConversion;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.GroupVersionKind;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Adds request bodies to audit events, as kube-apiserver records them.
final class ResourceAudit {
    private static final Pattern REMOVAL = Pattern.compile("unavailable in v(\\d+\\.\\d+)\\+");

    private static final int TOKEN_SECONDS = 3600;

    private ResourceAudit() {}

    /// The audit of a request, if it has that level or a higher one.
    static Optional<RequestAudit> at(AuditLevel level, ResourceCall call) {
        return call.exchange().audit().filter(audit -> audit.records(level));
    }

    /// The object of a create or update is recorded as Kubernetes decodes it: with its defaults.
    static void requestObject(ResourceCall call, ObjectNode object, ObjectDecoder decoder) {
        at(AuditLevel.METADATA, call)
                .ifPresent(audit ->
                        audit.setRequestObject(
                                audit.records(AuditLevel.REQUEST)
                                        ? completed(call, object, decoder)
                                        : object));
    }

    private static ObjectNode completed(ResourceCall call, ObjectNode sent, ObjectDecoder decoder) {
        ObjectNode object = defaulted(call, sent.deepCopy());
        decoder.fillZeroValues(object);
        GroupVersionKind kind = GroupVersionKind.of(object);
        // Kubernetes sets these fields at another step than the gateway does.
        switch (kind.group() + "/" + kind.kind()) {
            case "/Pod" -> {
                if (!sent.path("status").has("phase")) {
                    object.withObjectProperty("status").remove("phase");
                }
            }
            case "authentication.k8s.io/TokenRequest" -> {
                if (!object.path("spec").hasNonNull("expirationSeconds")) {
                    object.withObjectProperty("spec").put("expirationSeconds", TOKEN_SECONDS);
                }
            }
            case "apiextensions.k8s.io/CustomResourceDefinition" -> addStoredVersion(object);
            default -> {}
        }
        return object;
    }

    private static void addStoredVersion(ObjectNode definition) {
        ObjectNode status = definition.withObjectProperty("status");
        for (JsonNode version : definition.at("/spec/versions")) {
            if (version.path("storage").asBoolean() && status.path("storedVersions").isEmpty()) {
                status.putArray("storedVersions").add(version.path("name").asText());
            }
        }
    }

    /// Kubernetes records options in its internal version, whichever was sent.
    static void deleteOptions(ResourceCall call, ObjectNode options) {
        at(AuditLevel.REQUEST, call)
                .ifPresent(audit -> {
                    ObjectNode recorded =
                            options.objectNode()
                                    .put("kind", "DeleteOptions")
                                    .put("apiVersion", "meta.k8s.io/__internal");
                    options.properties()
                            .forEach(each -> recorded.putIfAbsent(each.getKey(), each.getValue()));
                    audit.setRequestObject(recorded);
                });
    }

    /// Defaults are defined for the stored version, but no conversion webhook is called for them.
    private static ObjectNode defaulted(ResourceCall call, ObjectNode object) {
        Optional<ObjectForm> form = call.resource().form();
        if (form.isEmpty() || !GroupVersionKind.of(object).equals(call.definition().kind())) {
            return object;
        }
        VersionConversion conversion = form.get().conversion();
        if (conversion.mayBlock()) {
            return object;
        }
        ObjectNode stored = conversion.toStored(object);
        form.get().defaults().accept(stored);
        return conversion.treeToServed(stored);
    }

    /// A patch is read by the parser that applies it, so one that is left out is also refused.
    static void requestPatch(ResourceCall call, PatchType type) {
        Optional<RequestAudit> audit = at(AuditLevel.REQUEST, call);
        if (audit.isEmpty()) {
            return;
        }
        byte[] body = call.request().body().get();
        try {
            audit.get()
                    .setRequestPatch(
                            type == PatchType.APPLY
                                    ? ObjectDecoder.readConfiguration(body)
                                    : PatchReader.document(body));
        } catch (IOException unreadable) {
            // The decoder reports it.
        }
    }

    /// Marks a request for a deprecated version.
    static void deprecated(ResourceCall call) {
        Optional<RequestAudit> audit = at(AuditLevel.METADATA, call);
        if (audit.isPresent() && !call.definition().deprecation().isEmpty()) {
            Matcher removal = REMOVAL.matcher(call.definition().deprecation());
            audit.get()
                    .setLastAnnotations(
                            removal.find()
                                    ? Map.of(
                                            "k8s.io/deprecated",
                                            "true",
                                            "k8s.io/removed-release",
                                            removal.group(1))
                                    : Map.of("k8s.io/deprecated", "true"));
        }
    }
}
