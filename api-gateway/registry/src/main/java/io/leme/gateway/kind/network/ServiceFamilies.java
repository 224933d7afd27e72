package io.leme.gateway.kind.network;

import static io.leme.gateway.kind.network.ServiceClusterIps.ALL;
import static io.leme.gateway.kind.network.ServiceClusterIps.FAMILIES;
import static io.leme.gateway.kind.network.ServiceClusterIps.POLICY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.network.allocation.IpFamily;
import io.leme.gateway.kind.validation.SubresourceWrites;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ServiceView;
import java.util.List;
import java.util.function.Consumer;

/// Decides which IP families a service has, from its policy, from the families and addresses that
/// it names, and from the networks of the cluster. As in kube-apiserver, this precedes validation.
record ServiceFamilies(ServiceNetwork network) {
    private static final GroupKind KIND = new GroupKind("", "Service");

    /// Sets `ipFamilyPolicy` and `ipFamilies`.
    ///
    /// @param current previous spec; missing for a new service
    /// @throws ApiException Invalid
    void settle(ObjectNode service, JsonNode current) {
        ObjectNode spec = service.withObjectProperty("spec");
        // So a service that prefers two families does not get the second by an unrelated update.
        boolean unchanged =
                spec.has(FAMILIES)
                        && spec.path("type").equals(current.path("type"))
                        && ServiceClusterIps.FIELDS.stream()
                                .allMatch(field -> spec.path(field).equals(current.path(field)));
        if (unchanged || ServiceTypes.isExternalName(spec)) {
            return;
        }
        ServiceClusterIps.retain(spec, current, POLICY);
        if (!spec.has(POLICY)) {
            spec.put(POLICY, usualPolicy(spec).text());
        }
        require(service, field -> ServiceClusterIps.check(field, TextList.of(current.path(ALL))));
        require(
                service,
                field -> {
                    applyPolicy(field, current);
                    inferFromAddresses(field);
                });
        if (!hasForeignEndpoints(spec)) {
            require(service, this::checkConfigured);
        }
        complete(spec);
    }

    /// A copy of a stored spec, with the fields that it lacks if it is older than dual stack.
    JsonNode withDefaults(JsonNode stored) {
        if (!(stored.deepCopy() instanceof ObjectNode spec)) {
            return stored;
        }
        ServiceClusterIps.normalize(spec);
        if (ServiceTypes.isExternalName(spec)) {
            spec.remove("internalTrafficPolicy");
        } else if (!spec.has(FAMILIES) && spec.has(ALL)) {
            TextList.of(spec.path(ALL))
                    .forEach(address ->
                            IpFamily.ofAddress(address)
                                    .ifPresent(each ->
                                            spec.withArrayProperty(FAMILIES).add(each.text())));
            var policy =
                    spec.path(ALL).size() > 1
                            ? IpFamilyPolicy.REQUIRE_DUAL_STACK
                            : usualPolicy(spec);
            spec.put(POLICY, policy.text());
            complete(spec);
        }
        return spec;
    }

    private static IpFamilyPolicy usualPolicy(JsonNode spec) {
        return hasForeignEndpoints(spec)
                ? IpFamilyPolicy.REQUIRE_DUAL_STACK
                : IpFamilyPolicy.SINGLE_STACK;
    }

    /// Whether the endpoints are written by others, who may use any addresses.
    private static boolean hasForeignEndpoints(JsonNode spec) {
        var service = new ServiceView(spec);
        return service.isHeadless() && service.selector().isEmpty();
    }

    /// The policy `SingleStack` releases a second address and family, and nothing else does.
    private static void applyPolicy(ValidatedField spec, JsonNode current) {
        ValidatedField policy = spec.at(POLICY);
        for (String field : List.of(ALL, FAMILIES)) {
            JsonNode list = spec.value().path(field);
            boolean ofAddresses = field.equals(ALL);
            if (!policy.is(IpFamilyPolicy.SINGLE_STACK)) {
                if (!list.isEmpty() && list.size() < current.path(field).size()) {
                    policy.invalid(
                            "must be 'SingleStack' to release the secondary "
                                    + (ofAddresses ? "cluster IP" : "IP family"));
                }
            } else if (list.size() > 1 && list.equals(current.path(field))) {
                spec.tree().putArray(field).add(list.get(0));
            } else if (list.size() > 1) {
                policy.invalid(
                        ("must be 'RequireDualStack' or 'PreferDualStack' when multiple"
                                        + " %s are specified")
                                .formatted(ofAddresses ? "cluster IPs" : "IP families"));
            }
        }
    }

    private void inferFromAddresses(ValidatedField spec) {
        List<ValidatedField> addresses = spec.at(ALL).elements();
        for (int i = spec.value().path(FAMILIES).size(); i < addresses.size(); i++) {
            IpFamily family = IpFamily.ofAddress(addresses.get(i).text()).orElse(null);
            if (family != null && network.range(family).isPresent()) {
                spec.tree().withArrayProperty(FAMILIES).add(family.text());
            } else if (family != null) {
                addresses
                        .get(i)
                        .invalid(
                                ServiceClusterIps.shown(spec.at(ALL)),
                                family.text() + " is not configured on this cluster");
            }
        }
    }

    private void checkConfigured(ValidatedField spec) {
        if (spec.at(POLICY).is(IpFamilyPolicy.REQUIRE_DUAL_STACK) && !network.isDualStack()) {
            spec.at(POLICY).invalid("this cluster is not configured for dual-stack services");
        }
        for (ValidatedField family : spec.at(FAMILIES).elements()) {
            if (IpFamily.named(family.text()).flatMap(network::range).isEmpty()) {
                family.invalid("not configured on this cluster");
            }
        }
    }

    /// Adds the default family, and the second one if the service wants it and can have it.
    private void complete(ObjectNode spec) {
        ArrayNode families = spec.withArrayProperty(FAMILIES);
        if (families.isEmpty()) {
            families.add(network.defaultFamily().text());
        }
        boolean wantsBoth = !IpFamilyPolicy.SINGLE_STACK.is(spec.path(POLICY));
        if (families.size() == 1
                && wantsBoth
                && (network.isDualStack() || hasForeignEndpoints(spec))) {
            IpFamily.named(families.get(0).asText())
                    .ifPresent(first -> families.add(first.other().text()));
        }
    }

    private static void require(ObjectNode service, Consumer<ValidatedField> ofSpec) {
        SubresourceWrites.require(KIND, service, root -> ofSpec.accept(root.at("spec")));
    }

    static ApiException invalid(ObjectNode service, List<FieldError> errors) {
        return ApiErrors.invalid(KIND, ObjectMeta.of(service).name(), errors);
    }
}
