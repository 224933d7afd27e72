package io.leme.testbed.fault;

import io.leme.common.file.DurableFiles;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.FaultyGateway;
import io.leme.testbed.cluster.Link;
import io.leme.testbed.cluster.LocalServer;
import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.StoreLinks;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Begins faults at random on the clients of a store, gateways and standbys, and on their links.
public final class ClientFaults {
    private static final int MAX_STANDBY_DELAY_MILLIS = 200;
    private static final Duration SHORTEST_STANDBY_FAULT = Duration.ofSeconds(1);

    /// Longer than the pause between two recalculations of a quota.
    private static final int MAX_GATEWAY_DELAY_MILLIS = 300;

    private static final String INDEX = "index";

    private ClientFaults() {}

    /// Those of the kinds that can happen to the links of a standby.
    public static List<NamedFault> ofStandby(StoreLinks links, Collection<FaultKind> kinds) {
        return kinds.stream()
                .filter(EnumSet.range(FaultKind.PARTITION, FaultKind.CONNECTION_RESET)::contains)
                .sorted()
                .map(kind -> new NamedFault(kind.toString(), random -> begin(kind, links, random)))
                .toList();
    }

    private static Optional<AppliedFault> begin(
            FaultKind kind, StoreLinks links, RandomGenerator random) {
        int member = random.nextInt(links.urls().size());
        var delay = Duration.ofMillis(random.nextInt(MAX_STANDBY_DELAY_MILLIS));
        AppliedFault fault =
                switch (kind) {
                    case PARTITION -> FaultCatalogue.cut("all", links.all());
                    case ONE_SIDED_CUT ->
                            random.nextBoolean()
                                    ? FaultCatalogue.cut("requests", links.requests())
                                    : FaultCatalogue.cut("responses", links.responses());
                    case PARTIAL_CUT ->
                            FaultCatalogue.cut("member " + (member + 1), links.of(member));
                    case DELAY -> FaultCatalogue.delay("all", links.all(), () -> delay);
                    case CONNECTION_RESET -> FaultCatalogue.reset("all", links::closeConnections);
                    default -> throw new IllegalArgumentException(kind + " is no fault of a link");
                };
        return Optional.of(fault.lasting(SHORTEST_STANDBY_FAULT));
    }

    /// @param longCut the least duration of [GatewayFaultKind#LONG_CUT]
    public static List<NamedFault> ofGateways(
            List<FaultyGateway> gateways, Collection<GatewayFaultKind> kinds, Duration longCut) {
        return kinds.stream()
                .sorted()
                .map(kind ->
                        new NamedFault(
                                "gateway-" + kind,
                                random -> begin(kind, gateways, longCut, random)))
                .toList();
    }

    /// A gateway that is cut from one member gets no further fault, so that it reaches some member
    /// of every quorum.
    private static Optional<AppliedFault> begin(
            GatewayFaultKind kind,
            List<FaultyGateway> gateways,
            Duration longCut,
            RandomGenerator random)
            throws IOException {
        List<FaultyGateway> free =
                gateways.stream()
                        .filter(each -> !each.server().isClaimed())
                        .filter(each -> each.links().all().stream().noneMatch(Link::isCut))
                        .toList();
        if (free.isEmpty()) {
            return Optional.empty();
        }
        FaultyGateway victim = free.get(random.nextInt(free.size()));
        // Skips a gateway that is starting, because SIGXFSZ kills a JVM that has no handlers yet.
        if (kind == GatewayFaultKind.FULL_INDEX && !ServerPorts.acceptsConnections(victim.url())) {
            return Optional.empty();
        }
        LocalServer server = victim.server();
        StoreLinks links = victim.links();
        int member = random.nextInt(links.urls().size());
        int millis = random.nextInt(MAX_GATEWAY_DELAY_MILLIS);
        return Optional.of(
                switch (kind) {
                    case KILL -> claiming(server, FaultCatalogue.kill(server));
                    case PAUSE -> claiming(server, FaultCatalogue.pause(server));
                    case CUT -> claiming(server, FaultCatalogue.cut(server, links.all()));
                    case LONG_CUT ->
                            claiming(
                                    server,
                                    FaultCatalogue.cut(server, links.all()).lasting(longCut));
                    case PARTIAL_CUT ->
                            FaultCatalogue.cut(server + " from m" + (member + 1), links.of(member));
                    case DELAY ->
                            FaultCatalogue.delay(
                                    server + " by " + millis + " ms",
                                    links.all(),
                                    () -> Duration.ofMillis(millis));
                    case CONNECTION_RESET -> FaultCatalogue.reset(server, links::closeConnections);
                    case DAMAGED_INDEX ->
                            claiming(
                                    server,
                                    whileDown(
                                            server,
                                            () ->
                                                    FileDamage.flipAnyBitIn(
                                                            server.file(INDEX), random)));
                    case DELETED_INDEX ->
                            claiming(server, FaultCatalogue.deleteUnder(server, INDEX));
                    case FULL_INDEX -> FaultCatalogue.forbidGrowth(server);
                    case FOREIGN_INDEX ->
                            claiming(server, whileDown(server, () -> takeForeignIndex(server)));
                });
    }

    private static AppliedFault whileDown(LocalServer victim, AppliedFault.Step step) {
        victim.kill();
        return AppliedFault.of(victim, step).followedBy(victim::start);
    }

    private static void takeForeignIndex(LocalServer gateway) throws IOException {
        DurableFiles.deleteTree(gateway.file(INDEX));
        DataDirectory.copy(gateway.beside(".foreign").resolve(INDEX), gateway.file(INDEX));
    }

    private static AppliedFault claiming(LocalServer victim, AppliedFault fault) {
        var _ = victim.tryClaim();
        return fault.followedBy(victim::release);
    }
}
