package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ResourceNameValidation;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.IpNetwork;
import io.leme.machinery.meta.status.FieldError;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Nodes: their taints, and the fields that can be set only once, `podCIDRs` and `providerID`.
public final class NodeRules implements KindRules {

    /// `podCIDR` is the first of `podCIDRs`; if they differ it wins, because older clients set it
    /// alone.
    @Override
    public void defaults(ObjectNode node) {
        ObjectNode spec = node.withObjectProperty("spec");
        String single = spec.path("podCIDR").asText("");
        String first = spec.path("podCIDRs").path(0).asText("");
        if (single.isEmpty() && !first.isEmpty()) {
            spec.put("podCIDR", first);
        } else if (!single.equals(first)) {
            spec.putArray("podCIDRs").add(single);
        }
    }

    @Override
    public void validate(ValidatedField node) {
        // Kubernetes names the taints as if they were metadata.
        taints(node.at("metadata").with(node.at("spec").value()).at("taints"));
        amounts(node.at("status"));
        ValidatedField networks = node.at("spec").at("podCIDRs");
        Set<Integer> families = new HashSet<>();
        for (ValidatedField network : networks.elements()) {
            Optional<IpNetwork> read = IpAddressValidation.network(network);
            read.ifPresent(each -> families.add(each.address().family()));
        }
        if (networks.elements().size() > Math.max(1, families.size())) {
            reportFirstUnreadable(networks);
            networks.invalid("may specify no more than one CIDR for each IP family");
        }
    }

    @Override
    public void validateCreate(ValidatedField node) {
        NodeAnnotationValidation.check(node, MissingNode.getInstance());
    }

    /// Kubernetes adds this error when it can't tell the families of several networks.
    private static void reportFirstUnreadable(ValidatedField networks) {
        for (ValidatedField each : networks.elements()) {
            if (IpNetwork.parse(each.text()).isEmpty()) {
                String detail =
                        ": invalid PodCIDRs. failed to check with dual stack with error:"
                                + "invalid CIDR[%s]: <nil> (invalid CIDR address: %s)"
                                        .formatted(each.name(), each.text());
                networks.errors()
                        .add(new FieldError(FieldError.Type.INTERNAL, networks.path(), detail));
                return;
            }
        }
    }

    static void taints(ValidatedField taints) {
        Set<String> seen = new HashSet<>();
        for (ValidatedField taint : taints.elements()) {
            RuleTable.check("taint", taint);
            if (!seen.add(taint.at("effect").text() + " " + taint.at("key").text())) {
                taint.with(internalForm(taint))
                        .duplicate("taints must be unique by key and effect pair");
            }
        }
    }

    /// A taint as Kubernetes shows it in errors.
    private static JsonNode internalForm(ValidatedField taint) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("Key", taint.at("key").text())
                .put("Value", taint.at("value").text())
                .put("Effect", taint.at("effect").text())
                .set("TimeAdded", taint.value().get("timeAdded"));
    }

    @Override
    public void validateUpdate(ValidatedField node, ObjectNode current) {
        ValidatedField spec = node.at("spec");
        JsonNode before = current.path("spec");
        NodeAnnotationValidation.check(node, current);
        if (!before.path("podCIDRs").isEmpty()
                && !before.path("podCIDRs").equals(spec.at("podCIDRs").value())) {
            spec.at("podCIDRs")
                    .forbidden("node updates may not change podCIDR except from \"\" to valid");
        }
        String provider = before.path("providerID").asText("");
        if (!provider.isEmpty() && !provider.equals(spec.at("providerID").text())) {
            ValidatedField changed = spec.at("providerID");
            changed.invalid(
                    new FieldError.Verbatim("null"),
                    "field cannot be "
                            + (changed.isNonEmpty() ? "modified" : "cleared")
                            + " once set");
        }
        if (!spec.at("externalID").text().equals(before.path("externalID").asText(""))) {
            spec.at("externalID").forbidden("may not be updated");
        }
    }

    @Override
    public void validateStatus(ValidatedField node, ObjectNode current) {
        ValidatedField status = node.at("status");
        amounts(status);
        Set<JsonNode> seen = new HashSet<>();
        for (ValidatedField address : status.at("addresses").elements()) {
            if (!seen.add(address.value())) {
                address.with(
                                JsonNodeFactory.instance
                                        .objectNode()
                                        .put("Type", address.at("type").text())
                                        .put("Address", address.at("address").text()))
                        .duplicate();
            }
        }
    }

    private static void amounts(ValidatedField status) {
        for (ValidatedField map : List.of(status.at("capacity"), status.at("allocatable"))) {
            map.value()
                    .fieldNames()
                    .forEachRemaining(name -> ResourceNameValidation.amount(map.at(name)));
        }
    }
}
