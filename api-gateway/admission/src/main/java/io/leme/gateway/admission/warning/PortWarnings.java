package io.leme.gateway.admission.warning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Warns of ports of one pod that repeat a number or a name. Each is compared with the first such
/// port only, so that the work is linear.
final class PortWarnings {
    private final Consumer<String> warnings;
    private final Map<String, Declared> byNumber = new HashMap<>();
    private final Map<String, String> pathsByName = new HashMap<>();

    private record Declared(String path, String hostIp, int hostPort) {}

    PortWarnings(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /// @param container path of the next container
    void about(String container, JsonNode ports) {
        for (int i = 0; i < ports.size(); i++) {
            port(container + ".ports[" + i + "]", ports.get(i));
        }
    }

    private void port(String path, JsonNode port) {
        var own = new Declared(path, port.path("hostIP").asText(), port.path("hostPort").asInt());
        String name = port.path("name").asText();
        String protocol = port.path("protocol").asText();
        int number = port.path("containerPort").asInt();
        if (!own.hostIp().isEmpty() && own.hostPort() == 0) {
            warnings.accept(
                    path
                            + ": hostIP set without hostPort: "
                            + "{Name:%s HostPort:0 ContainerPort:%d Protocol:%s HostIP:%s}"
                                    .formatted(name, number, protocol, own.hostIp()));
        }
        Declared first = byNumber.putIfAbsent(number + protocol, own);
        if (first != null) {
            relation(own, first)
                    .ifPresent(word ->
                            warnings.accept(
                                    path + ": " + word + " port definition with " + first.path()));
        }
        String named = name.isEmpty() ? null : pathsByName.putIfAbsent(name, path);
        if (named != null) {
            warnings.accept(
                    "%s: duplicate port name \"%s\" with %s".formatted(path, name, named)
                            + ", services and probes that select ports by name will use "
                            + named);
        }
    }

    private static Optional<String> relation(Declared one, Declared other) {
        boolean samePort = one.hostPort() == other.hostPort();
        if (samePort && one.hostIp().equals(other.hostIp())) {
            return Optional.of("duplicate");
        }
        if (one.hostPort() == 0 || other.hostPort() == 0) {
            return Optional.of("overlapping");
        }
        return samePort && one.hostIp().isEmpty() != other.hostIp().isEmpty()
                ? Optional.of("dangerously ambiguous")
                : Optional.empty();
    }
}
