package io.leme.bench.verify.matrix;

import com.google.protobuf.ByteString;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.fault.AppliedFault;
import io.leme.testbed.fault.FaultCatalogue.MemberFault;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.PutResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Runs one cell: places the clients, holds the fault until their service is decided, and waits for
/// the members to recover.
final class CellRun {
    private static final int PLACEMENT_ATTEMPTS = 3;
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /// As in the systemd unit of a release.
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);

    /// A victim that exits so often without a lasting cause counts as stopped.
    private static final int EXITS_UNTIL_STOPPED = 3;

    private final MatrixServers servers;
    private final LocalMember victim;
    private final CellClients clients;
    private final AppliedFault fault;
    private final long beganNanos;
    private long aliveNanos = System.nanoTime();
    private int restarts;

    private CellRun(
            MatrixServers servers, LocalMember victim, CellClients clients, MemberFault trigger)
            throws IOException, InterruptedException {
        this.servers = servers;
        this.victim = victim;
        this.clients = clients;
        this.beganNanos = System.nanoTime();
        this.fault = trigger.begin(victim);
    }

    /// The victim is the member that the gateway uses, because only a failure moves a gateway.
    ///
    /// @return empty if the clients do not stay with one member, so that no fault has begun
    static Optional<CellResult> run(MatrixServers servers, MatrixFault kind, VictimRole role)
            throws IOException, InterruptedException {
        MemberFault trigger = new CellFaults(servers).prepare(kind);
        for (int i = 0; i < PLACEMENT_ATTEMPTS; i++) {
            LocalMember victim = servers.memberOfGateway();
            servers.assign(victim, role);
            try (var closer = new Closer()) {
                var clients = new CellClients(servers, victim, closer);
                if (clients.useVictim() && servers.hasRole(victim, role)) {
                    return Optional.of(
                            new CellRun(servers, victim, clients, trigger).finish(kind, role));
                }
            }
        }
        return Optional.empty();
    }

    private CellResult finish(MatrixFault kind, VictimRole role)
            throws IOException, InterruptedException {
        ServiceLevel service;
        boolean tookEffect;
        try {
            service =
                    observe(level ->
                            level.isDecided(
                                    Duration.ofNanos(System.nanoTime() - beganNanos),
                                    servers.plan().hold()));
            tookEffect = fault.evidence().getAsBoolean();
        } finally {
            fault.remedy().run();
        }
        if (!kind.damagesFile()) {
            restarts = 0;
        }
        Aftermath aftermath = awaitRecovery();
        if (kind.damagesFile() && service.miss().isEmpty()) {
            // Damage lasts until it is repaired, so the outages of the repair count too.
            ServiceLevel later = observe(level -> level.steady() || level.isOutageTooLong());
            service = new ServiceLevel(later.outages(), service.slowdown(), later.steady());
        }
        // Some faults show only while they last, and others only after their remedy.
        tookEffect |= fault.evidence().getAsBoolean();
        return new CellResult(kind, role, tookEffect, service, losses(aftermath), aftermath);
    }

    private ServiceLevel observe(Predicate<ServiceLevel> decided)
            throws IOException, InterruptedException {
        long deadline =
                System.nanoTime() + servers.plan().hold().plus(servers.plan().bound()).toNanos();
        while (true) {
            ServiceLevel level = clients.serviceSince(beganNanos);
            if (decided.test(level) || System.nanoTime() - deadline > 0) {
                return level;
            }
            supervise();
            fault.upkeep().run();
            Thread.sleep(CHECK_INTERVAL);
        }
    }

    /// Restarts the victim as a service manager does, unless its fault is to stay down.
    private void supervise() throws IOException {
        if (victim.isAlive() || victim.isClaimed()) {
            aliveNanos = System.nanoTime();
        } else if (System.nanoTime() - aliveNanos >= RESTART_DELAY.toNanos()) {
            restarts++;
            aliveNanos = System.nanoTime();
            victim.start();
        }
    }

    private Aftermath awaitRecovery() throws IOException, InterruptedException {
        long deadline = System.nanoTime() + servers.plan().bound().toNanos();
        while (true) {
            boolean stopped = !victim.isAlive() && restarts + 1 >= EXITS_UNTIL_STOPPED;
            Optional<String> defect =
                    defect(
                            stopped
                                    ? servers.cluster().others(victim)
                                    : servers.cluster().members());
            if (defect.isEmpty() && stopped) {
                return victim.namedCommand()
                        .<Aftermath>map(Aftermath.NeedsCommand::new)
                        .orElse(new Aftermath.Broken("exits, names no command"));
            }
            if (defect.isEmpty() && fault.canEnd().getAsBoolean()) {
                return new Aftermath.Whole();
            }
            if (System.nanoTime() - deadline > 0) {
                return new Aftermath.Broken(defect.orElse("keeps the damaged file"));
            }
            supervise();
            Thread.sleep(CHECK_INTERVAL);
        }
    }

    /// Empty if each of the members takes a write, and all have the same history up to the first.
    private Optional<String> defect(List<LocalMember> members) {
        long revision = Long.MAX_VALUE;
        for (LocalMember member : members) {
            Optional<PutResponse> put = member.put("filler", ByteString.EMPTY).value();
            if (put.isEmpty()) {
                return Optional.of(
                        subject(member) + (member.isAlive() ? "takes no writes" : "exits"));
            }
            revision = Math.min(revision, put.get().getHeader().getRevision());
        }
        var hashes = new HashSet<Integer>();
        for (LocalMember member : members) {
            Optional<HashKVResponse> hash = member.hash(revision).value();
            if (hash.isEmpty()) {
                return Optional.of(subject(member) + "cannot read its data");
            }
            hashes.add(hash.get().getHash());
        }
        return hashes.size() == 1 ? Optional.empty() : Optional.of("serves different data");
    }

    private String subject(LocalMember member) {
        return member.equals(victim) ? "" : "another member ";
    }

    private List<String> losses(Aftermath aftermath) throws IOException, InterruptedException {
        var losses = new ArrayList<>(clients.losses());
        int keys = 0;
        for (LocalMember member : servers.cluster().members()) {
            if (!member.equals(victim) || aftermath instanceof Aftermath.Whole) {
                keys = Math.max(keys, servers.lostKeys(member));
            }
        }
        if (keys > 0) {
            losses.add(keys + " keys");
        }
        return losses;
    }
}
