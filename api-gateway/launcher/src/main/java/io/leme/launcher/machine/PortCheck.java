package io.leme.launcher.machine;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.launcher.flag.FlagChecks;
import io.leme.launcher.flag.UpSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Checks that all ports are free before anything is started, so that the operator gets one error
/// for all occupied ports and no partial start.
public final class PortCheck {
    private PortCheck() {}

    public static boolean isFree(String host, int port) {
        try (var socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(host), port));
            return true;
        } catch (IOException | IllegalArgumentException _) {
            return false;
        }
    }

    /// Checks the ports of `leme up`, of which that of the gateway may have a host of its own.
    public static void ofUp(CommandLine line, String gatewayHost) {
        Map<String, Integer> ports = new LinkedHashMap<>();
        UpSettings.PORTS.forEach(flag -> ports.put(flag, FlagChecks.port(line, flag)));
        require(
                flag -> flag.equals("--secure-port") ? gatewayHost : line.text("--bind-address"),
                ports);
    }

    public static void require(String host, Map<String, Integer> portsByFlag) {
        require(_ -> host, portsByFlag);
    }

    /// @param hostOfFlag gives the host on which each port is opened
    /// @param portsByFlag in the order of the message; port 0 means any free port
    /// @throws UsageException naming each unavailable port and its flag
    private static void require(
            UnaryOperator<String> hostOfFlag, Map<String, Integer> portsByFlag) {
        List<String> problems = new ArrayList<>();
        Map<Integer, String> flagsByPort = new HashMap<>();
        portsByFlag.forEach((flag, port) -> {
            String host = hostOfFlag.apply(flag);
            String other = flagsByPort.put(port, flag);
            if (port != 0 && other != null) {
                problems.add("%s and %s both name port %s".formatted(other, flag, port));
            }
            if (!isFree(host, 0)) {
                problems.add("--bind-address: " + host + " is not an address of this machine");
            } else if (!isFree(host, port)) {
                problems.add(
                        "port %s of %s is in use; stop what uses it, or choose another with %s"
                                .formatted(port, host, flag));
            }
        });
        if (!problems.isEmpty()) {
            throw new UsageException(problems.stream().distinct().toList());
        }
    }
}
