package io.leme.launcher.terminal.status;

import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.gateway.history.store.StoreHealth.SourceLag;
import io.leme.launcher.terminal.status.StatusReport.FirstExpiry;
import io.leme.launcher.terminal.status.StatusReport.GatewayHealth;
import io.leme.launcher.terminal.status.StatusReport.GatewayState;
import io.leme.launcher.terminal.status.StatusReport.Trouble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Finds the problems of a cluster, and leaves out those that follow from another. Where an alert
/// has the same subject, it has the same limit.
final class StatusDiagnosis {
    private static final double FULL = 0.9;
    private static final double MAX_SYNC_SECONDS = 0.5;
    private static final double MAX_LAG_SECONDS = 10;
    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);

    /// More than a busy store commits between the answers of two members.
    private static final long MAX_LAG_ENTRIES = 10_000;

    private final Remedies remedies;
    private final List<Trouble> found = new ArrayList<>();

    private StatusDiagnosis(Remedies remedies) {
        this.remedies = remedies;
    }

    /// Returns `facts` with the problems that they show, before those that they have.
    static StatusReport of(StatusReport facts, Remedies remedies, Instant now) {
        var diagnosis = new StatusDiagnosis(remedies);
        facts.stores().forEach(diagnosis::store);
        facts.gateways().forEach(each -> diagnosis.gateway(each, facts.stores()));
        FirstExpiry first = facts.certificate();
        if (first != null && first.time().isBefore(now.plus(EXPIRY_WARNING))) {
            diagnosis.add(
                    "The certificate %s of %s %s"
                            .formatted(
                                    first.file(),
                                    first.server(),
                                    first.time().isBefore(now) ? "has expired" : "expires soon"),
                    remedies.renew(first.file()));
        }
        diagnosis.found.addAll(facts.problems());
        return new StatusReport(facts.stores(), facts.gateways(), diagnosis.found);
    }

    private void store(StoreHealth store) {
        if (store.members().isEmpty()) {
            add(
                    "The store is unreachable: " + String.join("; ", store.errors()),
                    remedies.reachStore());
            return;
        }
        if (!store.hasLeader()) {
            leaderless(store);
        }
        store.alarms().forEach(alarm -> alarm(alarm, store));
        store.members().forEach(member -> member(member, store.hasLeader()));
        // `leme up` keeps its list itself, which may still have a machine that was removed.
        if (remedies.setup() == ClusterSetup.SEPARATE) {
            store.errors()
                    .forEach(error ->
                            add(
                                    "An endpoint is wrong: " + error,
                                    "Correct --endpoints, or the gateway's --etcd-servers."));
        }
        SourceLag follow = store.follow();
        if (follow != null
                && (!follow.problem().isEmpty() || follow.lagSeconds() > MAX_LAG_SECONDS)) {
            add(
                    "The store is behind its source"
                            + (follow.problem().isEmpty() ? "" : ": " + follow.problem()),
                    "Check the source with 'leme status --endpoints "
                            + String.join(",", follow.source())
                            + "'.");
        }
    }

    private void leaderless(StoreHealth store) {
        List<MemberHealth> answering =
                store.members().stream()
                        .filter(each -> each.status() != null)
                        .sorted(
                                Comparator.comparingLong(
                                        each -> Objects.requireNonNull(each.status()).lagEntries()))
                        .toList();
        long voters = answering.stream().filter(MemberHealth::votes).count();
        if (voters >= store.quorum()) {
            add(
                    "The store has no leader, although a quorum answers",
                    "An election takes seconds. If this lasts, check that the members "
                            + "reach each other's peer ports.");
        } else {
            add(
                    "The store has no quorum: it needs %d of %d voters, and has %d"
                            .formatted(store.quorum(), store.voters(), voters),
                    answering.isEmpty()
                            ? remedies.reachStore()
                            : remedies.regainQuorum(answering.getFirst().name()));
        }
    }

    private void alarm(RaisedAlarm alarm, StoreHealth store) {
        Optional<MemberHealth> member =
                store.members().stream()
                        .filter(each -> each.id().equals(alarm.member()))
                        .findFirst();
        String problem =
                "The alarm %s%s stops writes"
                        .formatted(
                                alarm.kind(), member.map(each -> " of " + each.name()).orElse(""));
        if (alarm.kind().equals("NOSPACE")) {
            // etcdctl disarms all alarms at once.
            add(
                    problem,
                    remedies.makeRoom(
                            store.alarms().stream()
                                    .allMatch(each -> each.kind().equals(alarm.kind()))));
        } else {
            add(
                    problem,
                    member.map(each -> remedies.mendCorruption(each, store.voters() > 2))
                            .orElse(
                                    "If 'leme promote' has fenced this cluster, use its"
                                            + " successor and never disarm the alarm. Otherwise "
                                            + "compare the members with 'etcdctl endpoint hashkv "
                                            + "--cluster'."));
        }
    }

    private void member(MemberHealth member, boolean storeHasLeader) {
        String subject = "Member " + member.name();
        String log = "Read " + remedies.logOf(member.name());
        MemberFigures status = member.status();
        if (status == null) {
            add(
                    subject + " is unreachable: " + member.error(),
                    remedies.bringBack(member, storeHasLeader && member.role() != RaftRole.LEADER));
            return;
        }
        if (!member.error().isEmpty()) {
            add(
                    subject + " is sick: " + member.error(),
                    log + ". It recovers by itself when the cause is gone.");
        } else if (storeHasLeader && !status.hasLeader()) {
            add(subject + " does not hear the leader", log + ", and check its peer port.");
        } else if (status.lagEntries() > MAX_LAG_ENTRIES) {
            add(
                    subject + " is " + status.lagEntries() + " entries behind",
                    "Stop no other member until it has caught up. If the lag grows, "
                            + "check its disk and network.");
        }
        DiskFigures disk = status.disk();
        if (disk != null
                && disk.limitBytes() > 0
                && status.sizeBytes() > FULL * disk.limitBytes()) {
            add(subject + " is nearly out of space", remedies.makeRoom(false));
        }
        if (disk != null && disk.syncSeconds() > MAX_SYNC_SECONDS) {
            add(subject + " syncs its log slowly", "Give it a faster disk, or one of its own.");
        }
        ArchiveFigures archive = status.archive();
        if (archive != null && (!archive.restorable() || archive.lagSeconds() > MAX_LAG_SECONDS)) {
            add(
                    archive.restorable()
                            ? "The archive is " + Math.round(archive.lagSeconds()) + " s behind"
                            : "The last moment of the archive can't be restored",
                    "Take a backup with 'leme snapshot save FILE'. "
                            + log
                            + ", and check the archive with 'leme snapshot verify'.");
        }
    }

    /// A listed gateway may be closed to this machine on purpose, as behind a load balancer.
    private void gateway(GatewayHealth gateway, List<StoreHealth> stores) {
        String subject = "The gateway " + gateway.url();
        if (gateway.state() == GatewayState.UNREADY
                && stores.stream().allMatch(StoreHealth::hasLeader)) {
            add(
                    subject + " is not ready: " + gateway.error(),
                    "Read its log."
                            + (stores.isEmpty()
                                    ? " 'leme status' with --data-dir or --endpoints "
                                            + "asks the store itself."
                                    : ""));
        } else if (gateway.state() == GatewayState.UNREACHABLE
                && gateway.selected()
                && stores.stream().noneMatch(each -> each.members().isEmpty())) {
            add(subject + " is unreachable: " + gateway.error(), remedies.reachGateway());
        }
    }

    private void add(String problem, String remedy) {
        found.add(new Trouble(problem + ".", remedy));
    }
}
