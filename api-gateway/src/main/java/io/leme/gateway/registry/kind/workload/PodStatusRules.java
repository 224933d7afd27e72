package io.leme.gateway.registry.kind.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.format.NameRules;
import io.leme.gateway.meta.format.Quantity;
import io.leme.gateway.registry.kind.validation.IpAddressValidation;
import io.leme.gateway.registry.kind.validation.SubresourceWrites;
import io.leme.gateway.registry.kind.validation.ValidatedField;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The status of a pod: its QoS class, its addresses, and the states of its containers.
final class PodStatusRules {
    /// The resources that decide the QoS class.
    static final List<String> COMPUTE = List.of("cpu", "memory");

    private static final String QOS_CLASS = "qosClass";

    private PodStatusRules() {}

    /// `Guaranteed`: the pod, or else each container, has limits that equal its requests.
    /// `BestEffort`: there are none of either. An amount of 0 counts as none.
    static String qualityOfService(JsonNode spec) {
        List<JsonNode> owners = new ArrayList<>();
        if (spec.has("resources")) {
            owners.add(spec);
        } else {
            PodRules.CONTAINER_LISTS.forEach(list -> spec.path(list).forEach(owners::add));
        }
        boolean asks = false;
        boolean guaranteed = true;
        for (JsonNode owner : owners) {
            for (String resource : COMPUTE) {
                BigDecimal request =
                        amount(owner.path("resources").path("requests").path(resource));
                BigDecimal limit = amount(owner.path("resources").path("limits").path(resource));
                asks |= request.signum() > 0 || limit.signum() > 0;
                guaranteed &= limit.signum() > 0 && limit.compareTo(request) == 0;
            }
        }
        if (!asks) {
            return "BestEffort";
        }
        return guaranteed ? "Guaranteed" : "Burstable";
    }

    static BigDecimal amount(JsonNode quantity) {
        return quantity.isMissingNode()
                ? BigDecimal.ZERO
                : Quantity.amount(quantity.asText()).orElse(BigDecimal.ZERO);
    }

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
        for (String field : List.of(QOS_CLASS, "observedGeneration")) {
            if (!status.has(field)) {
                SubresourceWrites.copy(current.path("status"), status, field);
            }
        }
    }

    static void check(ValidatedField status, ObjectNode current) {
        JsonNode before = current.path("status");
        if (before.has(QOS_CLASS) && isChanged(status.at(QOS_CLASS), before)) {
            status.at(QOS_CLASS).invalid("field is immutable");
        }
        ValidatedField nominated = status.at("nominatedNodeName");
        if (nominated.isNonEmpty() && isChanged(nominated, before)) {
            nominated.validate(NameRules::dnsSubdomain);
            if (current.path("spec").has("nodeName")) {
                nominated.forbidden("may not be set on pods that are already bound to a node");
            }
        }
        for (ValidatedField condition : status.at("conditions").elements()) {
            // Kubernetes names this field with a capital letter.
            condition
                    .at("Type")
                    .with(condition.at("type").value())
                    .validate(NameRules::qualifiedName);
        }
        for (String list : List.of("podIPs", "hostIPs")) {
            if (isChanged(status.at(list), before)) {
                addresses(status.at(list));
            }
        }
        restarts(status.at("containerStatuses"), current, "containers");
        restarts(status.at("initContainerStatuses"), current, "initContainers");
    }

    private static boolean isChanged(ValidatedField field, JsonNode before) {
        return !field.value().equals(before.path(field.name()));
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

    /// A container that has ended stays so, unless its restart policy or any restart rule of the
    /// pod lets it run again.
    private static void restarts(ValidatedField statuses, ObjectNode current, String list) {
        JsonNode spec = current.path("spec");
        for (ValidatedField old :
                statuses.with(current.path("status").path(statuses.name())).elements()) {
            ValidatedField ended = old.at("state").at("terminated");
            if (!ended.isPresent()) {
                continue;
            }
            JsonNode now = named(statuses.value(), old.at("name").value());
            if (now.isMissingNode() || now.path("state").has("terminated")) {
                continue;
            }
            String policy =
                    named(spec.path(list), now.path("name"))
                            .path("restartPolicy")
                            .asText(spec.path("restartPolicy").asText());
            boolean restarts =
                    policy.equals("Always")
                            || (policy.equals("OnFailure") && ended.at("exitCode").number() != 0)
                            || spec.findValue("restartPolicyRules") != null;
            if (!restarts) {
                old.at("state").forbidden("may not be transitioned to non-terminated state");
            }
        }
    }

    private static JsonNode named(JsonNode list, JsonNode name) {
        for (JsonNode each : list) {
            if (each.path("name").equals(name)) {
                return each;
            }
        }
        return MissingNode.getInstance();
    }
}
