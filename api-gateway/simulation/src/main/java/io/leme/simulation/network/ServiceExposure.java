package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.view.Condition;
import io.leme.simulation.network.ProxiedPort.Entrance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// One sync of a Service: opens and closes the frontends of its ports, and collects the status that
/// leads to them.
final class ServiceExposure {
    /// With the value `true`, each TCP port of the Service listens on a free port.
    static final String ANNOTATION = SimulationKeys.PREFIX + "listen";

    /// Tells these ports in its message, as `80 at 127.0.0.1:41877, 443 at ...`. `leme-test` reads
    /// it.
    static final String CONDITION = SimulationKeys.PREFIX + "Listening";

    private static final Pattern ANNOUNCEMENT = Pattern.compile("([0-9]+) at [0-9.]+:([0-9]{1,5})");
    private static final int MAX_PORT = 65_535;
    private static final InetAddress LOCALHOST =
            InetAddress.ofLiteral(LoadBalancer.SHARED_LOOPBACK);

    private final KubeObject service;
    private final boolean nodePorts;
    private final Optional<LoadBalancer> balancer;
    private final InetAddress balancerAddress;
    private final ArrayNode balancerPorts;
    private final List<String> announced = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private boolean failed;
    private boolean lacksBackends;

    /// @param external whether node ports and load balancers listen
    ServiceExposure(KubeObject service, boolean external) {
        this.service = service;
        this.nodePorts = external;
        this.balancer = LoadBalancer.of(service).filter(_ -> external);
        this.balancerAddress =
                balancer.map(own -> InetAddress.ofLiteral(own.loopbackAddress()))
                        .filter(LoopbackListeners::exists)
                        .orElse(LOCALHOST);
        this.balancerPorts = service.tree().arrayNode();
    }

    static boolean isAnnotated(KubeObject service) {
        return service.annotation(ANNOTATION).equals(Optional.of("true"));
    }

    /// To be called for each port of the Service, in their order, unless [#skip] is.
    void expose(JsonNode spec, ProxiedPort port) {
        if (nodePorts && spec.path("nodePort").asInt() > 0) {
            open(port, Entrance.NODE_PORT, LOCALHOST, spec.path("nodePort").asInt());
        } else {
            port.close(Entrance.NODE_PORT);
        }
        if (balancer.isPresent()) {
            addBalancerPort(spec, openBalancer(spec.path("port").asInt(), port, balancer.get()));
        } else {
            port.close(Entrance.LOAD_BALANCER);
            port.close(Entrance.SUBSTITUTE);
        }
        if (isAnnotated(service)) {
            open(port, Entrance.ANNOTATED, LOCALHOST, announcedPort(spec))
                    .ifPresent(number -> announce(spec, port, number));
        } else {
            port.close(Entrance.ANNOTATED);
        }
    }

    /// For a port that is not TCP.
    void skip(JsonNode spec) {
        problems.add(
                "Nothing listens for the port %s/%s, because the proxy has only TCP"
                        .formatted(spec.path("port"), spec.path("protocol").asText()));
        addBalancerPort(spec, OptionalInt.empty());
    }

    /// A substitute stays when the right port becomes free, because clients may know it.
    private OptionalInt openBalancer(int number, ProxiedPort port, LoadBalancer own) {
        OptionalInt right = open(port, Entrance.LOAD_BALANCER, balancerAddress, number);
        if (right.isPresent() && !port.has(Entrance.SUBSTITUTE)) {
            return right;
        }
        int earlier = own.ports().path(balancerPorts.size()).path("port").asInt(0);
        OptionalInt substitute =
                open(
                        port,
                        Entrance.SUBSTITUTE,
                        balancerAddress,
                        earlier == number ? 0 : portOrAny(earlier));
        if (right.isEmpty() && substitute.isPresent()) {
            problems.add(
                    problems.removeLast()
                            + ". Meanwhile the load balancer has the port "
                            + substitute.getAsInt());
        }
        return right.isPresent() ? right : substitute;
    }

    private OptionalInt open(ProxiedPort port, Entrance entrance, InetAddress address, int number) {
        try {
            return OptionalInt.of(port.open(entrance, new InetSocketAddress(address, number)));
        } catch (IOException failure) {
            failed = true;
            problems.add(
                    "Can't listen on %s:%d, will retry: %s"
                            .formatted(address.getHostAddress(), number, failure.getMessage()));
            return OptionalInt.empty();
        }
    }

    private void addBalancerPort(JsonNode spec, OptionalInt listening) {
        ObjectNode entry = balancerPorts.addObject();
        entry.put("port", listening.orElse(spec.path("port").asInt()))
                .put("protocol", spec.path("protocol").asText());
        if (listening.isEmpty()) {
            entry.put("error", SimulationKeys.PREFIX + "NotListening");
        }
    }

    /// The port that the condition names, as after a restart; 0 for none.
    private int announcedPort(JsonNode spec) {
        return ANNOUNCEMENT
                .matcher(service.condition(CONDITION).message())
                .results()
                .filter(entry -> entry.group(1).equals(spec.path("port").asText()))
                .mapToInt(entry -> portOrAny(Integer.parseInt(entry.group(2))))
                .findFirst()
                .orElse(0);
    }

    /// Users can write any number into a status.
    private static int portOrAny(int number) {
        return number > 0 && number <= MAX_PORT ? number : 0;
    }

    private void announce(JsonNode spec, ProxiedPort port, int number) {
        lacksBackends |= !port.hasBackends();
        announced.add(
                spec.path("port")
                        + " at "
                        + LOCALHOST.getHostAddress()
                        + ":"
                        + number
                        + (port.hasBackends() ? "" : " (no endpoints)"));
    }

    ObjectNode status(Instant now) {
        ObjectNode status = service.copyOfStatus();
        if (balancer.isPresent()) {
            LoadBalancer.setAddress(status, balancerAddress.getHostAddress())
                    .set("ports", balancerPorts);
        }
        if (isAnnotated(service)) {
            boolean listening = !announced.isEmpty() && !lacksBackends;
            Condition.set(
                    status,
                    Condition.of(
                            CONDITION,
                            listening,
                            listening ? "Listening" : "NoEndpoints",
                            announced.isEmpty() ? "no port" : String.join(", ", announced)),
                    now);
        } else {
            Condition.remove(status, CONDITION);
        }
        return status;
    }

    /// The address that the load balancer gets by [#status]; empty if it has it already.
    Optional<String> newAddress() {
        String address = balancerAddress.getHostAddress();
        return balancer.filter(own -> !own.address().equals(address)).map(_ -> address);
    }

    /// For events.
    List<String> problems() {
        return problems;
    }

    /// Whether a port could not be opened.
    boolean hasFailed() {
        return failed;
    }
}
