package io.leme.gateway.kind.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.EndpointAddressValidation;
import io.leme.gateway.kind.validation.IpAddressValidation;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.view.ServiceView;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Services: their type, ports and addresses.
///
/// @param allocation allocates cluster IPs and node ports
public record ServiceRules(ServiceAllocator allocation) implements KindRules {
    private static final int MAX_AFFINITY_SECONDS = 86_400;
    private static final List<String> IP_MODES = List.of("Proxy", "VIP");
    private static final String FOR_BALANCERS = "may only be used when `type` is 'LoadBalancer'";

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
        return new ServiceFamilies(allocation.network());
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
        for (ValidatedField address : spec.at("externalIPs").elements()) {
            IpAddressValidation.address(address);
            EndpointAddressValidation.reachable(address);
        }
        affinity(spec);
        traffic(spec);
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

    private static void affinity(ValidatedField spec) {
        ValidatedField configuration = spec.at("sessionAffinityConfig");
        if (spec.at("sessionAffinity").text().equals("None")) {
            if (configuration.isPresent()) {
                configuration.forbidden("must not be set when session affinity is None");
            }
            return;
        }
        ValidatedField seconds = configuration.at("clientIP").at("timeoutSeconds");
        if (seconds.isPresent()
                && (seconds.number() <= 0 || seconds.number() > MAX_AFFINITY_SECONDS)) {
            seconds.invalid("must be greater than 0 and less than " + MAX_AFFINITY_SECONDS);
        }
    }

    /// Validates the fields for external traffic and load balancers.
    private static void traffic(ValidatedField spec) {
        boolean balanced = ServiceTypes.isLoadBalancer(spec.value());
        boolean outside =
                ServiceTypes.mayUseNodePorts(spec.value()) || spec.at("externalIPs").isNonEmpty();
        ValidatedField policy = spec.at("externalTrafficPolicy");
        if (policy.isNonEmpty() && !outside) {
            policy.invalid("may only be set for externally-accessible services");
        }
        ValidatedField health = spec.at("healthCheckNodePort");
        if (health.number() != 0 && !ServiceTypes.needsHealthPort(spec.value())) {
            health.invalid(
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` "
                            + "is 'Local'");
        }
        ValidatedField ranges = spec.at("loadBalancerSourceRanges");
        ValidatedField told =
                new ValidatedField("spec.LoadBalancerSourceRanges", ranges.value(), spec.errors());
        if (ranges.isNonEmpty() && !balanced) {
            told.forbidden(FOR_BALANCERS);
        }
        told.elements().forEach(IpAddressValidation::network);
        for (String field : List.of("allocateLoadBalancerNodePorts", "loadBalancerClass")) {
            if (spec.at(field).isPresent() && !balanced) {
                spec.at(field).forbidden(FOR_BALANCERS);
            }
        }
    }

    @Override
    public void validateUpdate(ValidatedField service, ObjectNode current) {
        ValidatedField spec = service.at("spec");
        ServiceAllocator.requireDistinctPorts(service.tree().path("spec"));
        ServiceTypes.checkChange(spec, current.path("spec"));
        ServiceClusterIps.checkChange(spec, specOnRead(current));
    }

    @Override
    public void validateStatus(ValidatedField service, ObjectNode current) {
        ValidatedField points = service.at("status").at("loadBalancer").at("ingress");
        if (points.isNonEmpty() && !ServiceTypes.isLoadBalancer(service.tree().path("spec"))) {
            points.forbidden("may only be used when `spec.type` is 'LoadBalancer'");
            return;
        }
        for (ValidatedField point : points.elements()) {
            point.at("ip").validateIfNonEmpty(IpAddressValidation::problems);
            ValidatedField mode = point.at("ipMode");
            if (mode.isPresent() && !point.at("ip").isNonEmpty()) {
                mode.forbidden("may not be specified when `ip` is not set");
            } else if (mode.isPresent() && !IP_MODES.contains(mode.text())) {
                mode.notSupported(IP_MODES);
            }
            IpAddressValidation.hostName(point.at("hostname"));
        }
    }

    @Override
    public void requireReservable(ObjectNode service, boolean dryRun) {
        allocation.requireReservable(service, dryRun);
    }

    @Override
    public List<WriteGuard> reserve(
            ObjectNode service, @Nullable ObjectNode current, boolean dryRun) {
        return allocation.reserve(service, current, dryRun);
    }

    @Override
    public void release(ObjectNode before, @Nullable ObjectNode remaining) {
        allocation.release(before, remaining);
    }
}
