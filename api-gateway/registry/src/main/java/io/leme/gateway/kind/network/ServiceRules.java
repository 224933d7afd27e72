package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.RuleTable;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ServiceView;
import java.util.List;

/// Services: their type, ports and addresses.
///
/// @param allocator allocates cluster IPs and node ports
public record ServiceRules(ServiceAllocator allocator) implements KindRules {

    @Override
    public void defaults(ObjectNode service) {
        if (service.path("spec") instanceof ObjectNode spec) {
            ServiceTypes.defaults(spec);
        }
    }

    @Override
    public void prepareForCreate(ObjectNode service) {
        ServiceClusterIps.normalize(service.withObjectProperty("spec"));
        families().settle(service, MissingNode.getInstance());
    }

    @Override
    public void prepareForUpdate(ObjectNode service, ObjectNode current, String subresource) {
        if (service.path("spec") instanceof ObjectNode spec) {
            if (subresource.isEmpty() && !ServiceTypes.isLoadBalancer(spec)) {
                service.withObjectProperty("status").putObject("loadBalancer");
            }
            JsonNode before = specOnRead(current);
            ServiceTypes.dropFieldsOfOldType(spec, before);
            ServiceClusterIps.retainOnUpdate(spec, before);
            ServicePorts.retainOnUpdate(spec, before);
            families().settle(service, before);
        }
    }

    private JsonNode specOnRead(ObjectNode current) {
        return families().withDefaults(current.path("spec"));
    }

    private ServiceFamilies families() {
        return new ServiceFamilies(allocator.network());
    }

    @Override
    public void validate(ValidatedField service) {
        ValidatedField spec = service.at("spec");
        ServicePorts.check(spec);
        if (ServiceTypes.mayUseNodePorts(spec.value())
                && new ServiceView(spec.value()).isHeadless()) {
            String type = spec.at("type").text();
            spec.at("clusterIPs")
                    .first()
                    .invalid("None", "may not be set to 'None' for " + type + " services");
        }
        if (ServiceTypes.isExternalName(spec.value())) {
            external(spec);
        }
        RuleTable.check("service-spec", spec);
    }

    private static void external(ValidatedField spec) {
        for (String field : List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
            if (spec.at(field).isNonEmpty()) {
                spec.at(field).forbidden("may not be set for ExternalName services");
            }
        }
        ValidatedField name = spec.at("externalName");
        String host = name.text().replaceFirst("\\.$", "");
        if (host.isEmpty()) {
            name.required("");
        } else {
            NameRules.dnsSubdomain(host).forEach(problem -> name.invalid(host, problem));
        }
    }

    @Override
    public void validateUpdate(ValidatedField service, ObjectNode current) {
        ValidatedField spec = service.at("spec");
        ServiceAllocator.requireDistinctPorts(service.tree().path("spec"));
        ServiceTypes.checkChange(spec, current.path("spec"));
        ServiceClusterIps.checkChange(spec, specOnRead(current));
    }
}
