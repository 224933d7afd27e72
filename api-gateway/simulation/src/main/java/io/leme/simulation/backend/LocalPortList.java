package io.leme.simulation.backend;

import io.leme.machinery.backend.ServiceBackend.LocalProgram;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.format.IpAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The value of the annotation `local-ports`, such as `https=9443,8080=http://127.0.0.1:18080`.
///
/// @param programs by the number or the name of a port
public record LocalPortList(Map<String, LocalProgram> programs) {
    public static final String ANNOTATION = SimulationKeys.PREFIX + "local-ports";

    private static final int MAX_PORT = 65_535;
    private static final Pattern ENTRY =
            Pattern.compile(
                    "(?<name>[a-z0-9][-a-z0-9]*)=(?<scheme>https?://)?"
                            + "(?:(?<v4>[^:\\[]+):|\\[(?<v6>[^]]+)]:)?(?<port>[1-9][0-9]{0,4})");

    public LocalPortList {
        programs = Map.copyOf(programs);
    }

    /// @throws IllegalArgumentException with the reason if the text is not valid
    public static LocalPortList parse(String text) {
        Map<String, LocalProgram> programs = new HashMap<>();
        for (String each : text.split(",", -1)) {
            Matcher entry = ENTRY.matcher(each.strip());
            if (!entry.matches()) {
                throw new IllegalArgumentException(
                        "each entry must be like 443=9443 or https=127.0.0.1:9443");
            }
            if (programs.put(entry.group("name"), program(entry)) != null) {
                throw new IllegalArgumentException(
                        "the port " + entry.group("name") + " is given twice");
            }
        }
        return new LocalPortList(programs);
    }

    private static LocalProgram program(Matcher entry) {
        String host =
                Optional.ofNullable(entry.group("v4"))
                        .or(() -> Optional.ofNullable(entry.group("v6")))
                        .orElse("127.0.0.1");
        InetAddress address =
                IpAddress.parse(host)
                        .map(IpAddress::address)
                        .filter(InetAddress::isLoopbackAddress)
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        host + " is not a loopback address such as 127.0.0.1"));
        int port = Integer.parseInt(entry.group("port"));
        if (port > MAX_PORT) {
            throw new IllegalArgumentException("a port must be at most " + MAX_PORT);
        }
        return new LocalProgram(
                new InetSocketAddress(address, port), !"http://".equals(entry.group("scheme")));
    }

    /// @param name empty if the port has none
    Optional<LocalProgram> find(int port, String name) {
        return Optional.ofNullable(programs.get(Integer.toString(port)))
                .or(() -> Optional.ofNullable(programs.get(name)));
    }
}
