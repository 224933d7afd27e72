package io.leme.simulation.backend;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ContainerView;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Allows only administrators to set the annotation `local-ports`, and adds a [LocalPortSeal]. An
/// administrator is a user who may do every verb on every resource of the cluster.
///
/// A write that leaves the value as it is keeps the old seal, whoever sends it. So nobody seals by
/// accident what another has stored through a gateway without this plugin.
///
/// @param mayDoEverything asks the gateway's authorizer
public record LocalPortAdmission(Predicate<User> mayDoEverything, LocalPortSeal seal) {
    private static final String PORTS = LocalPortList.ANNOTATION;
    private static final String SEAL = LocalPortSeal.ANNOTATION;

    /// The parts of an admission request that matter here.
    ///
    /// @param object null for a deletion
    /// @param oldObject null for a creation
    public record Write(
            GroupVersionResource resource,
            GroupVersionKind kind,
            String namespace,
            String name,
            @Nullable ObjectNode object,
            @Nullable ObjectNode oldObject,
            User requester,
            Consumer<String> warnings) {
        ApiException forbidden(String why) {
            return ApiErrors.forbidden(resource.groupResource(), name, why);
        }
    }

    /// What the annotation means on the objects of a kind.
    private enum Role {
        /// The annotation takes effect on this kind.
        BEARER,
        /// A ReplicaSet, which gets the annotations of its Deployment, and gives them back in a
        /// rollback.
        COPY,
        /// A Binding, whose annotations go to its pod.
        BINDING,
        /// A kind with a pod template, from which the annotation would reach pods.
        TEMPLATE,
        NONE
    }

    /// Must run before the webhooks, and only once, so that nothing that they add is sealed.
    public void mutate(Write request) {
        ObjectNode object = request.object();
        Role role = role(request.kind());
        if (object == null) {
            return;
        }
        if (role == Role.BEARER) {
            sealOrKeep(request, object);
        } else if (role == Role.COPY && isChanged(request) && !isOfOwner(request, object)) {
            annotations(object).remove(List.of(PORTS, SEAL));
            request.warnings()
                    .accept("the annotation " + PORTS + " is dropped: set it on the Deployment");
        }
    }

    private void sealOrKeep(Write request, ObjectNode object) {
        JsonNode value = annotation(object, PORTS);
        if (value.isMissingNode()) {
            if (!annotation(object, SEAL).isMissingNode()) {
                annotations(object).remove(SEAL);
            }
        } else if (isChanged(request)) {
            requireAdministrator(request);
            requireValid(request, object);
            annotations(object)
                    .put(
                            SEAL,
                            seal.of(request.kind().kind(), name(request), value.asText())
                                    .orElseThrow(() ->
                                            request.forbidden(
                                                    "the cluster has no key to seal " + PORTS)));
        } else {
            keepSeal(request, object);
        }
    }

    private void keepSeal(Write request, ObjectNode object) {
        JsonNode old = annotation(request.oldObject(), SEAL);
        if (old.isMissingNode()) {
            annotations(object).remove(SEAL);
        } else {
            annotations(object).set(SEAL, old);
        }
        if (!isSealed(request, object)) {
            request.warnings()
                    .accept(
                            "the annotation "
                                    + PORTS
                                    + " has no effect unless an administrator set it:"
                                    + " as an administrator, remove it and set it again");
        }
    }

    public void validate(Write request) {
        ObjectNode object = request.object();
        Role role = role(request.kind());
        if (object == null || role == Role.NONE) {
            return;
        }
        JsonNode inTemplate = annotation(template(object), PORTS);
        if (!inTemplate.isMissingNode()
                && !inTemplate.equals(annotation(template(request.oldObject()), PORTS))) {
            throw request.forbidden(
                    "a pod template may not have the annotation "
                            + PORTS
                            + ": set it on the Service, or in the workload's own metadata");
        }
        if (role == Role.BINDING
                && (isChanged(request) || !annotation(object, SEAL).isMissingNode())) {
            throw request.forbidden(
                    "a binding may not have the annotation " + PORTS + " or its seal");
        }
        if (role == Role.COPY && isChanged(request) && !isOfOwner(request, object)) {
            throw request.forbidden("admission may not set the annotation " + PORTS);
        }
        if (role == Role.TEMPLATE && isChanged(request)) {
            request.warnings().accept("the annotation " + PORTS + " has no effect on this kind");
        }
        if (role == Role.BEARER && isChanged(request)) {
            requireAdministrator(request);
            if (!isSealed(request, object)) {
                throw request.forbidden("admission may not set the annotation " + PORTS);
            }
        }
    }

    private static Role role(GroupVersionKind kind) {
        if (!kind.group().isEmpty()
                && !kind.group().equals("apps")
                && !kind.group().equals("batch")) {
            return Role.NONE;
        }
        return switch (kind.kind()) {
            case "Pod", "Service", "Deployment", "StatefulSet", "DaemonSet" -> Role.BEARER;
            case "ReplicaSet" -> Role.COPY;
            case "Binding" -> Role.BINDING;
            case "ReplicationController", "PodTemplate", "Job", "CronJob" -> Role.TEMPLATE;
            default -> Role.NONE;
        };
    }

    /// Refuses the gateway's own user too, because it writes on behalf of others.
    private void requireAdministrator(Write request) {
        User user = request.requester();
        if (user.equals(User.GATEWAY) || !mayDoEverything.test(user)) {
            throw request.forbidden(
                    "only an administrator of the cluster may set the annotation " + PORTS);
        }
    }

    private static void requireValid(Write request, ObjectNode object) {
        String value = annotation(object, PORTS).asText();
        try {
            if (request.name().isEmpty()) {
                throw new IllegalArgumentException("the object must have a name, not generateName");
            }
            for (String port : LocalPortList.parse(value).programs().keySet()) {
                if (!hasPort(request.kind(), object, port)) {
                    throw new IllegalArgumentException(
                            "the " + request.kind().kind() + " has no port " + port);
                }
            }
        } catch (IllegalArgumentException invalid) {
            throw ApiErrors.invalid(
                    request.kind().groupKind(),
                    request.name(),
                    List.of(
                            FieldError.invalid(
                                    "metadata.annotations[" + PORTS + "]",
                                    value,
                                    String.valueOf(invalid.getMessage()))));
        }
    }

    /// A pod need not declare the numbers of its ports.
    private static boolean hasPort(GroupVersionKind kind, ObjectNode object, String port) {
        if (kind.kind().equals("Service")) {
            return object.at("/spec/ports")
                    .valueStream()
                    .anyMatch(each ->
                            each.path("port").asText().equals(port)
                                    || each.path("name").asText().equals(port));
        }
        JsonNode pod = kind.kind().equals("Pod") ? object : template(object);
        return port.matches("[1-9][0-9]{0,4}")
                || ContainerView.running(pod.path("spec"))
                        .flatMap(ContainerView::ports)
                        .anyMatch(each -> each.path("name").asText().equals(port));
    }

    private boolean isSealed(Write request, ObjectNode object) {
        return seal.isOn(ObjectMeta.of(object), request.kind().kind(), name(request));
    }

    private boolean isOfOwner(Write request, ObjectNode replicaSet) {
        return replicaSet
                .at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .map(owner -> owner.path("name").asText())
                .anyMatch(owner ->
                        !owner.isEmpty()
                                && seal.isOn(
                                        ObjectMeta.of(replicaSet),
                                        "Deployment",
                                        new NamespacedName(request.namespace(), owner)));
    }

    private static NamespacedName name(Write request) {
        return new NamespacedName(request.namespace(), request.name());
    }

    /// Whether the request sets the annotation to a value that it did not have.
    private static boolean isChanged(Write request) {
        JsonNode value = annotation(request.object(), PORTS);
        return !value.isMissingNode() && !value.equals(annotation(request.oldObject(), PORTS));
    }

    private static JsonNode template(@Nullable ObjectNode object) {
        if (object == null) {
            return MissingNode.getInstance();
        }
        JsonNode spec = object.path("spec");
        JsonNode holder = spec.has("jobTemplate") ? spec.path("jobTemplate").path("spec") : spec;
        return (holder.isMissingNode() ? object : holder).path("template");
    }

    private static JsonNode annotation(@Nullable JsonNode object, String key) {
        return object == null
                ? MissingNode.getInstance()
                : object.path("metadata").path("annotations").path(key);
    }

    private static ObjectNode annotations(ObjectNode object) {
        return ObjectMeta.of(object).writable().withObjectProperty("annotations");
    }
}
