package io.leme.launcher.terminal.status;

import io.leme.common.cli.Printable;
import io.leme.common.time.HumanTime;
import io.leme.gateway.history.store.StoreHealth;
import io.leme.gateway.history.store.StoreHealth.ArchiveFigures;
import io.leme.gateway.history.store.StoreHealth.DiskFigures;
import io.leme.gateway.history.store.StoreHealth.MemberFigures;
import io.leme.gateway.history.store.StoreHealth.MemberHealth;
import io.leme.gateway.history.store.StoreHealth.RaisedAlarm;
import io.leme.gateway.history.store.StoreHealth.SourceLag;
import io.leme.launcher.terminal.status.StatusReport.Backups;
import io.leme.launcher.terminal.status.StatusReport.FirstExpiry;
import io.leme.launcher.terminal.status.StatusReport.Trouble;
import io.leme.launcher.terminal.text.AlignedTable;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.top.TopCells;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints a [StatusReport]. Scripts find a member by the role in the second column of its row.
record StatusText(Output out, Clock clock) {
    private static final String UNKNOWN = "-";

    void print(StatusReport report) {
        for (StoreHealth store : report.stores()) {
            if (report.stores().size() > 1) {
                fact("Store", store.name());
            }
            if (!store.members().isEmpty()) {
                table(
                        List.of("MEMBER", "ROLE", "STATE", "LAG", "DISK", "SYNC", "URL"),
                        store.members().stream().map(StatusText::row));
                summary(store);
                Backups backups = report.backups();
                if (backups != null) {
                    String otherwise =
                            backups.lastEpochSeconds() < 0
                                    ? "unknown"
                                    : "none yet; see 'leme backup'";
                    fact("Backup", report.lastBackup().map(this::age).orElse(otherwise));
                }
                out.line("");
            }
        }
        if (!report.gateways().isEmpty()) {
            table(
                    List.of("GATEWAY", "STATE"),
                    report.gateways().stream()
                            .map(each ->
                                    List.of(each.url(), each.state().word() + indexing(each))));
        }
        FirstExpiry first = report.certificate();
        if (first != null) {
            out.line(
                    Printable.of(
                                    "First certificate to expire: %s, %s of %s"
                                            .formatted(
                                                    LocalDate.ofInstant(
                                                            first.time(), clock.getZone()),
                                                    first.file(),
                                                    first.server()))
                            + "\n");
        }
        if (report.problems().isEmpty()) {
            out.line(out.styled(Style.GREEN, "Nothing needs attention."));
        }
        for (Trouble each : report.problems()) {
            out.line(out.styled(Style.RED, "Problem: " + each.problem()));
            // A line for each sentence keeps the commands whole.
            out.line("  " + Printable.of(each.remedy()).replace(". ", ".\n  "));
        }
    }

    private static String indexing(StatusReport.GatewayHealth gateway) {
        return gateway.indexing().entrySet().stream()
                .map(each ->
                        ", indexing %s %d%%"
                                .formatted(each.getKey(), (int) (100 * each.getValue())))
                .collect(Collectors.joining());
    }

    private static List<String> row(MemberHealth member) {
        MemberFigures status = member.status();
        if (status == null) {
            return List.of(
                    member.name(),
                    member.role().word(),
                    "unreachable",
                    UNKNOWN,
                    UNKNOWN,
                    UNKNOWN,
                    member.url());
        }
        DiskFigures disk = status.disk();
        String unlessSick = status.hasLeader() ? "healthy" : "leaderless";
        return List.of(
                member.name(),
                member.role().word(),
                member.error().isEmpty() ? unlessSick : "sick",
                Long.toString(status.lagEntries()),
                bytes(status.sizeBytes())
                        + (disk == null || disk.limitBytes() == 0
                                ? ""
                                : "/" + bytes(disk.limitBytes())),
                disk == null
                        ? UNKNOWN
                        : String.format(Locale.ROOT, "%.1fms", disk.syncSeconds() * 1e3),
                member.url());
    }

    private static String bytes(long count) {
        return count == 0 ? "0B" : TopCells.figure((double) count, true) + "B";
    }

    private void summary(StoreHealth store) {
        fact("Cluster", tolerance(store));
        if (store.members().size() > 1) {
            fact("Links", links(store));
        }
        releases(store);
        fact("Revision", Long.toString(store.revision()));
        fact(
                "Alarms",
                store.alarms().isEmpty()
                        ? "none"
                        : store.alarms().stream()
                                .map(RaisedAlarm::kind)
                                .distinct()
                                .collect(Collectors.joining(", ")));
        fact("Archive", archive(store.figures().toList()));
        SourceLag follow = store.follow();
        if (follow != null) {
            fact(
                    "Follows",
                    String.join(",", follow.source()) + ", " + follow.lagSeconds() + " s behind");
        }
    }

    private static String tolerance(StoreHealth store) {
        if (!store.hasLeader()) {
            return "takes no writes";
        }
        if (store.voters() == store.quorum()) {
            return "survives no loss yet; that takes three voting members";
        }
        return store.survives() == 0
                ? "survives no further loss"
                : "survives the loss of "
                        + store.survives()
                        + (store.survives() == 1 ? " member" : " members")
                        + (store.linksChecked() ? "" : ", if all reach each other");
    }

    private static String links(StoreHealth store) {
        if (!store.linksChecked()) {
            return "unknown, because no member reports them";
        }
        List<MemberHealth> all = store.members();
        List<MemberHealth> up = all.stream().filter(each -> each.status() != null).toList();
        if (up.equals(all)
                && all.stream()
                        .noneMatch(from -> all.stream().anyMatch(to -> store.isBroken(from, to)))) {
            return "all members reach each other";
        }
        return up.stream()
                .map(from -> {
                    String reached =
                            up.stream()
                                    .filter(to -> !to.equals(from) && !store.isBroken(from, to))
                                    .map(MemberHealth::name)
                                    .collect(Collectors.joining(", "));
                    return from.name() + " reaches " + (reached.isEmpty() ? "none" : reached);
                })
                .collect(Collectors.joining("; "));
    }

    private void releases(StoreHealth store) {
        Map<String, List<String>> names = new TreeMap<>();
        for (MemberHealth each : store.members()) {
            if (each.status() != null && each.status().release() != null) {
                names.computeIfAbsent(each.status().release(), _ -> new ArrayList<>())
                        .add(each.name());
            }
        }
        names.forEach((release, members) ->
                fact(
                        "Release",
                        names.size() == 1
                                ? release
                                : release + " on " + String.join(", ", members)));
    }

    private String age(Instant time) {
        long minutes = Math.max(0, Duration.between(time, clock.instant()).toMinutes());
        String age =
                minutes < 120
                        ? minutes + " min"
                        : minutes < 48 * 60
                                ? minutes / 60 + " hours"
                                : minutes / (24 * 60) + " days";
        return age + " ago, at " + HumanTime.format(time, clock.getZone());
    }

    private String archive(List<MemberFigures> members) {
        return members.stream()
                .flatMap(each -> Stream.ofNullable(each.archive()))
                .map(ArchiveFigures::completeEpochSeconds)
                .max(Comparator.naturalOrder())
                .map(time ->
                        time == 0
                                ? "empty"
                                : "reaches to "
                                        + HumanTime.format(
                                                Instant.ofEpochSecond(time), clock.getZone()))
                .orElse(
                        members.stream().allMatch(each -> each.disk() == null)
                                ? "unknown, because /metrics can't be read at the members' URLs"
                                : "none");
    }

    private void table(List<String> headers, Stream<List<String>> rows) {
        var table = new AlignedTable();
        table.add(headers);
        rows.forEachOrdered(table::add);
        table.print(out);
        out.line("");
    }

    private void fact(String label, String text) {
        out.line("%-10s%s".formatted(label + ":", Printable.of(text)));
    }
}
