package io.leme.gateway.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.pod.PodAdmission;
import io.leme.gateway.kind.validation.ContainerStatusValidation;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.JsonFields;
import io.leme.machinery.meta.format.NameRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The status of a pod: its QoS class, its addresses, and the states of its containers.
final class PodStatusRules {
    private static final String QOS_CLASS = "qosClass";
    private static final String GENERATION = "observedGeneration";

    /// A writer that leaves these out, as older clients do, does not remove them.
    private static final List<String> KEPT =
            List.of(
                    QOS_CLASS,
                    GENERATION,
                    "resourceClaimStatuses",
                    "extendedResourceClaimStatus",
                    "nodeAllocatableResourceClaimStatuses");

    private PodStatusRules() {}

    /// `podIP` is the first of `podIPs`; if they differ it wins, because older kubelets set it
    /// alone.
    static void defaults(ObjectNode status) {
        String single = status.path("podIP").asText("");
        String first = status.path("podIPs").path(0).path("ip").asText("");
        if (single.isEmpty() && !first.isEmpty()) {
            status.put("podIP", first);
        } else if (!single.equals(first)) {
            status.putArray("podIPs").addObject().put("ip", single);
        }
    }

    /// Keeps what a writer of the status may not change, or has left out.
    static void prepare(ObjectNode pod, ObjectNode current) {
        SubresourceWrites.restoreMetadata(pod, current, "ownerReferences");
        ObjectNode status = pod.withObjectProperty("status");
        for (String field : KEPT) {
            if (!status.has(field)) {
                JsonFields.copy(current.path("status"), status, field);
            }
        }
        Map<JsonNode, JsonNode> before = new HashMap<>();
        current.at("/status/conditions")
                .forEach(each -> before.putIfAbsent(each.path("type"), each));
        for (JsonNode each : status.path("conditions")) {
            if (each instanceof ObjectNode condition && !condition.has(GENERATION)) {
                JsonFields.copy(
                        before.getOrDefault(each.path("type"), each), condition, GENERATION);
            }
        }
    }

    static void check(ValidatedField status, ObjectNode current) {
        JsonNode before = current.path("status");
        if (before.has(QOS_CLASS)) {
            status.at(QOS_CLASS).requireSameAsIn(before);
        }
        ValidatedField nominated = status.at("nominatedNodeName");
        if (nominated.isNonEmpty() && nominated.isChangedFrom(before)) {
            nominated.validate(NameRules::dnsSubdomain);
            if (current.path("spec").has("nodeName")) {
                nominated.forbidden("may not be set on pods that are already bound to a node");
            }
        }
        for (ValidatedField condition : status.at("conditions").elements()) {
            generation(condition);
            // Kubernetes names this field with a capital letter.
            condition
                    .at("Type")
                    .with(condition.at("type").value())
                    .validate(NameRules::qualifiedName);
        }
        for (String list : List.of("podIPs", "hostIPs")) {
            if (status.at(list).isChangedFrom(before)) {
                addresses(status.at(list));
            }
        }
        ValidatedField firstHost = status.at("hostIPs").first().at("ip");
        if (status.at("hostIPs").isNonEmpty()
                && !firstHost.text().equals(status.at("hostIP").text())) {
            firstHost.invalid("must be equal to `hostIP`");
        }
        generation(status);
        ContainerStatusValidation.check(status, current);
        claims(status.at("resourceClaimStatuses"), current.path("spec"));
        extendedClaim(status.at("extendedResourceClaimStatus"), current.path("spec"));
    }

    private static void generation(ValidatedField owner) {
        if (owner.at(GENERATION).number() < 0) {
            owner.at(GENERATION).invalid("must be a non-negative integer");
        }
    }

    private static void addresses(ValidatedField list) {
        Set<Boolean> families = new HashSet<>();
        for (ValidatedField each : list.elements()) {
            IpAddressValidation.address(each.with(each.at("ip").value()));
            families.add(each.at("ip").text().contains(":"));
        }
        if (families.size() < list.value().size()) {
            list.invalid("may specify no more than one IP for each IP family");
        }
    }

    /// The node authorizer lets a kubelet read the claims that are named here.
    private static void claims(ValidatedField statuses, JsonNode spec) {
        Set<String> known = new HashSet<>(spec.path("resourceClaims").findValuesAsText("name"));
        Set<String> seen = new HashSet<>();
        for (ValidatedField status : statuses.elements()) {
            ValidatedField name = status.at("name");
            if (!known.contains(name.text())) {
                name.invalid(
                        name.text(), "must match the name of an entry in `spec.resourceClaims`");
            }
            if (!seen.add(name.text())) {
                name.duplicate();
            }
            if (status.at("resourceClaimName").isPresent()) {
                status.at("resourceClaimName").validate(NameRules::dnsSubdomain);
            }
        }
    }

    private static void extendedClaim(ValidatedField status, JsonNode spec) {
        if (!status.isPresent()) {
            return;
        }
        ValidatedField mappings = status.at("requestMappings");
        if (!mappings.isNonEmpty()) {
            mappings.required("at least one request mapping is required");
        }
        Map<JsonNode, JsonNode> requests = new HashMap<>();
        PodAdmission.containers(spec)
                .forEach(each -> requests.put(each.path("name"), each.at("/resources/requests")));
        for (ValidatedField mapping : mappings.elements()) {
            JsonNode requested = requests.get(mapping.at("containerName").value());
            if (requested == null) {
                mapping.at("containerName")
                        .invalid(
                                "must match the name of an entry in spec.initContainers.name or"
                                        + " spec.containers.name");
            } else if (!requested.has(mapping.at("resourceName").text())) {
                mapping.at("resourceName")
                        .invalid(
                                "must match the extended resource name of an entry in"
                                        + " spec.initContainers.resources.requests or"
                                        + " spec.containers.resources.requests");
            }
            status.at("requestName")
                    .with(mapping.at("requestName").value())
                    .validate(NameRules::dnsLabel);
        }
        requireDistinct(mappings);
        status.at("resourceClaimName").requireNonEmpty();
        status.at("resourceClaimName").validateIfNonEmpty(NameRules::dnsSubdomain);
    }

    private static void requireDistinct(ValidatedField mappings) {
        Set<JsonNode> seen = new HashSet<>();
        for (ValidatedField mapping : mappings.elements()) {
            if (!seen.add(mapping.value())) {
                List.of("containerName", "resourceName", "requestName")
                        .forEach(field -> mapping.at(field).duplicate());
            }
        }
    }
}
