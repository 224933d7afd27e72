package io.leme.gateway.kind.network.allocation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.format.IpAddress;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cluster IPs and node ports of a service.
///
/// @param ports with that of the health check
public record ServiceValues(Set<IpAddress> addresses, Set<Integer> ports) {
    private static final ServiceValues NONE = new ServiceValues(Set.of(), Set.of());

    /// @param service null for none
    public static ServiceValues of(@Nullable ObjectNode service) {
        if (service == null) {
            return NONE;
        }
        JsonNode spec = service.path("spec");
        Set<IpAddress> addresses =
                Stream.concat(
                                Stream.of(spec.path("clusterIP")),
                                spec.path("clusterIPs").valueStream())
                        .flatMap(each -> IpAddress.parse(each.asText("")).stream())
                        .collect(Collectors.toSet());
        Set<Integer> ports =
                Stream.concat(
                                spec.path("ports").valueStream().map(each -> each.path("nodePort")),
                                Stream.of(spec.path("healthCheckNodePort")))
                        .map(JsonNode::asInt)
                        .filter(each -> each > 0)
                        .collect(Collectors.toSet());
        return new ServiceValues(addresses, ports);
    }

    public ServiceValues without(ServiceValues other) {
        return new ServiceValues(
                difference(addresses, other.addresses), difference(ports, other.ports));
    }

    private static <T> Set<T> difference(Set<T> all, Set<T> removed) {
        return all.stream().filter(each -> !removed.contains(each)).collect(Collectors.toSet());
    }

    /// @param value name of an allocation
    boolean contains(String value) {
        return Stream.concat(addresses.stream(), ports.stream())
                .anyMatch(each -> each.toString().equals(value));
    }
}
