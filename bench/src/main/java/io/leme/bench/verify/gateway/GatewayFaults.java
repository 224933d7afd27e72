package io.leme.bench.verify.gateway;

import io.leme.testbed.cluster.Link;
import io.leme.testbed.fault.Fault;
import io.leme.testbed.fault.FaultType;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Begins each [GatewayFaultKind].
record GatewayFaults(List<FaultyGateway> gateways) {
    /// Leaves time for a rule to be tightened, and for probes after its bound.
    private static final Duration LONG_CUT = RuleBoundCheck.BOUND.plusSeconds(4);

    /// Longer than the pause between two recalculations of a quota.
    private static final int MAX_DELAY_MILLIS = 300;

    List<FaultType> types(Collection<GatewayFaultKind> kinds) {
        return kinds.stream()
                .sorted()
                .map(kind -> new FaultType("gateway-" + kind, random -> begin(kind, random)))
                .toList();
    }

    /// A gateway that is cut from one member gets no further fault, so that it reaches some member
    /// of every quorum.
    private Optional<Fault> begin(GatewayFaultKind kind, RandomGenerator random)
            throws IOException {
        List<FaultyGateway> free =
                gateways.stream()
                        .filter(each ->
                                !each.isClaimed() && each.links().stream().noneMatch(Link::isCut))
                        .toList();
        if (free.isEmpty()) {
            return Optional.empty();
        }
        FaultyGateway victim = free.get(random.nextInt(free.size()));
        return Optional.of(
                switch (kind) {
                    case KILL -> kill(victim);
                    case PAUSE -> pause(victim);
                    case CUT -> cut(victim, Duration.ZERO);
                    case LONG_CUT -> cut(victim, LONG_CUT);
                    case PARTIAL_CUT -> cutPartially(victim, random.nextInt(victim.links().size()));
                    case DELAY ->
                            delay(victim, Duration.ofMillis(random.nextInt(MAX_DELAY_MILLIS)));
                    case CONNECTION_RESET -> resetConnections(victim);
                });
    }

    private static Fault kill(FaultyGateway victim) {
        victim.process().kill();
        return claim(victim, Duration.ZERO, victim.server()::restart);
    }

    private static Fault pause(FaultyGateway victim) throws IOException {
        victim.process().pause();
        return claim(victim, Duration.ZERO, victim.process()::resume);
    }

    private static Fault cut(FaultyGateway victim, Duration atLeast) {
        victim.links().forEach(Link::cut);
        return claim(victim, atLeast, () -> victim.links().forEach(Link::heal));
    }

    private static Fault cutPartially(FaultyGateway victim, int member) {
        Link link = victim.links().get(member);
        link.cut();
        return Fault.of(victim + " from m" + (member + 1), link::heal);
    }

    private static Fault delay(FaultyGateway victim, Duration delay) {
        victim.setExtraDelay(delay);
        return Fault.of(
                victim + " by " + delay.toMillis() + " ms",
                () -> victim.setExtraDelay(Duration.ZERO));
    }

    private static Fault resetConnections(FaultyGateway victim) {
        victim.closeConnections();
        return Fault.of(victim, victim::closeConnections);
    }

    private static Fault claim(FaultyGateway victim, Duration atLeast, Fault.Step remedy) {

        victim.setClaimed(true);
        return Fault.of(
                        victim,
                        () -> {
                            remedy.run();
                            victim.setClaimed(false);
                        })
                .lasting(atLeast);
    }
}
