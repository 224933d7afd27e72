package io.leme.launcher.terminal.status;

import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaftRole;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.gateway.history.store.StoreHealth.SourceLag;
import io.leme.launcher.terminal.status.StatusReport.Backups;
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
    private static final Duration MAX_BACKUP_AGE = Duration.ofDays(2);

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
                    StatusAlert.CERTIFICATE,
                    "The certificate %s of %s %s"
                            .formatted(
                                    first.file(),
                                    first.server(),
                                    first.time().isBefore(now) ? "has expired" : "expires soon"),
                    remedies.renew(first.file()));
        }
        Backups backups = facts.backups();
        if (backups != null
                && backups.lastEpochSeconds() > 0
                && facts.lastBackup().filter(now.minus(MAX_BACKUP_AGE)::isAfter).isPresent()) {
            diagnosis.add(
                    StatusAlert.OLD_BACKUP,
                    "The last backup is more than two days old",
                    remedies.takeBackup());
        }
        diagnosis.found.addAll(facts.problems());
        return new StatusReport(
                facts.stores(),
                facts.gateways(),
                backups == null && remedies.setup() != ClusterSetup.SEPARATE
                        ? new Backups(-1, false)
                        : backups,
                diagnosis.found);
    }

    private void store(StoreHealth store) {
        if (store.members().isEmpty()) {
            add(
                    StatusAlert.NO_QUORUM,
                    "The store is unreachable: " + String.join("; ", store.errors()),
                    remedies.reachStore());
            return;
        }
        if (!store.hasLeader()) {
            leaderless(store);
        }
        store.alarms().forEach(alarm -> alarm(alarm, store));
        store.members().forEach(member -> member(member, store));
        links(store);
        // `leme up` keeps its list itself, which may still have a machine that was removed.
        if (remedies.setup() == ClusterSetup.SEPARATE) {
            store.errors()
                    .forEach(error ->
                            add(
                                    StatusAlert.WRONG_ENDPOINT,
                                    "An endpoint is wrong: " + error,
                                    "Correct --endpoints, or the gateway's --etcd-servers."));
        }
        SourceLag follow = store.follow();
        if (follow != null
                && (!follow.problem().isEmpty() || follow.lagSeconds() > MAX_LAG_SECONDS)) {
            add(
                    StatusAlert.FOLLOWER_LAG,
                    "The store is behind its source"
                            + (follow.problem().isEmpty() ? "" : ": " + follow.problem()),
                    "Check the source with 'leme status --endpoints "
                            + String.join(",", follow.source())
                            + "'.");
        }
    }

    /// Names each pair once, and leaves out members that are reported as unreachable.
    private void links(StoreHealth store) {
        List<MemberHealth> up =
                store.members().stream().filter(each -> each.status() != null).toList();
        for (MemberHealth from : up) {
            for (MemberHealth to : up) {
                boolean mutual = store.isBroken(to, from);
                if (store.isBroken(from, to) && (!mutual || up.indexOf(from) < up.indexOf(to))) {
                    add(
                            StatusAlert.BROKEN_LINK,
                            (mutual
                                            ? "Members %s and %s do not reach each other"
                                            : "Member %s does not reach %s")
                                    .formatted(from.name(), to.name()),
                            "Check the routes and firewalls between their peer ports, and"
                                    + " their certificates. Stop no member until then.");
                }
            }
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
                    StatusAlert.NO_LEADER,
                    "The store has no leader, although a quorum answers",
                    "An election takes seconds. If this lasts, check that the members "
                            + "reach each other's peer ports.");
        } else {
            add(
                    StatusAlert.NO_QUORUM,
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
                    StatusAlert.ALARM,
                    problem,
                    remedies.makeRoom(
                            store.alarms().stream()
                                    .allMatch(each -> each.kind().equals(alarm.kind()))));
        } else {
            add(
                    StatusAlert.ALARM,
                    problem,
                    member.map(each -> remedies.mendCorruption(each, hasQuorumWithout(each, store)))
                            .orElse(
                                    "If 'leme promote' has fenced this cluster, use its"
                                            + " successor and never disarm the alarm. Otherwise "
                                            + "compare the members with 'etcdctl endpoint hashkv "
                                            + "--cluster'."));
        }
    }

    /// Whether a healthy quorum is known to have the data without this member.
    private static boolean hasQuorumWithout(MemberHealth member, StoreHealth store) {
        return store.hasLeader()
                && store.members().stream()
                                .filter(each ->
                                        !each.equals(member)
                                                && each.votes()
                                                && each.error().isEmpty())
                                .filter(each -> each.status() != null && each.status().hasLeader())
                                .count()
                        >= store.quorum();
    }

    private void member(MemberHealth member, StoreHealth store) {
        String subject = "Member " + member.name();
        String log = "Read " + remedies.logOf(member.name());
        MemberFigures status = member.status();
        if (status == null) {
            add(
                    StatusAlert.MEMBER_DOWN,
                    subject + " is unreachable: " + member.error(),
                    remedies.bringBack(
                            member,
                            member.role() != RaftRole.LEADER && hasQuorumWithout(member, store)));
            return;
        }
        if (!member.error().isEmpty()) {
            add(
                    StatusAlert.MEMBER_SICK,
                    subject + " is sick: " + member.error(),
                    log + ". It recovers by itself when the cause is gone.");
        } else if (store.hasLeader() && !status.hasLeader()) {
            add(
                    StatusAlert.NO_LEADER,
                    subject + " does not hear the leader",
                    log + ", and check its peer port.");
        } else if (status.lagEntries() > MAX_LAG_ENTRIES) {
            add(
                    StatusAlert.MEMBER_BEHIND,
                    subject + " is " + status.lagEntries() + " entries behind",
                    "Stop no other member until it has caught up. If the lag grows, "
                            + "check its disk and network.");
        } else if (store.missesArchive(member)) {
            add(
                    StatusAlert.ARCHIVE_NOT_SHARED,
                    subject + " does not see what the others archive, so a restore may miss writes",
                    "Give all members the same --archive-url and key, and make it one place for"
                            + " all: a bucket, or a shared file system. "
                            + remedies.takeBackup());
        }
        storage(subject, status, log);
    }

    /// @param log the advice to read the member's log
    private void storage(String subject, MemberFigures status, String log) {
        DiskFigures disk = status.disk();
        if (disk != null
                && (disk.lowOnSpace()
                        || (disk.limitBytes() > 0
                                && status.sizeBytes() > FULL * disk.limitBytes()))) {
            add(StatusAlert.SPACE, subject + " is nearly out of space", remedies.makeRoom(false));
        }
        if (disk != null && disk.syncSeconds() > MAX_SYNC_SECONDS) {
            add(
                    StatusAlert.SLOW_DISK,
                    subject + " syncs its log slowly",
                    "Give it a faster disk, or one of its own.");
        }
        ArchiveFigures archive = status.archive();
        if (archive != null && (!archive.restorable() || archive.lagSeconds() > MAX_LAG_SECONDS)) {
            add(
                    archive.restorable() ? StatusAlert.ARCHIVE_LAG : StatusAlert.NOT_RESTORABLE,
                    archive.restorable()
                            ? "The archive is " + Math.round(archive.lagSeconds()) + " s behind"
                            : "The last moment of the archive can't be restored",
                    remedies.takeBackup()
                            + " "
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
                    StatusAlert.GATEWAY_UNREADY,
                    subject + " is not ready: " + gateway.error(),
                    "Read its log."
                            + (stores.isEmpty()
                                    ? " 'leme status' with --data-dir or --endpoints "
                                            + "asks the store itself."
                                    : ""));
        } else if (gateway.state() == GatewayState.UNREACHABLE
                && gateway.selected()
                && stores.stream().noneMatch(each -> each.members().isEmpty())) {
            add(
                    StatusAlert.GATEWAY_DOWN,
                    subject + " is unreachable: " + gateway.error(),
                    remedies.reachGateway());
        }
    }

    private void add(StatusAlert alert, String problem, String remedy) {
        found.add(new Trouble(problem + ".", remedy, alert.rule));
    }
}
