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
import io.leme.launcher.terminal.status.StatusReport.FirstExpiry;
import io.leme.launcher.terminal.status.StatusReport.Trouble;
import io.leme.launcher.terminal.text.AlignedTable;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.launcher.terminal.top.TopCells;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Prints a [StatusReport]. Scripts find a member by the role in the second column of its row.
record StatusText(Output out, ZoneId zone) {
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
                out.line("");
            }
        }
        if (!report.gateways().isEmpty()) {
            table(
                    List.of("GATEWAY", "STATE"),
                    report.gateways().stream()
                            .map(each -> List.of(each.url(), each.state().word())));
        }
        FirstExpiry first = report.certificate();
        if (first != null) {
            out.line(
                    Printable.of(
                                    "First certificate to expire: %s, %s of %s"
                                            .formatted(
                                                    LocalDate.ofInstant(first.time(), zone),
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
        fact("Revision", Long.toString(store.revision()));
        fact(
                "Alarms",
                store.alarms().isEmpty()
                        ? "none"
                        : store.alarms().stream()
                                .map(RaisedAlarm::kind)
                                .distinct()
                                .collect(Collectors.joining(", ")));
        fact(
                "Archive",
                archive(
                        store.members().stream()
                                .flatMap(each -> Stream.ofNullable(each.status()))
                                .toList()));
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
                        + (store.survives() == 1 ? " member" : " members");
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
                                        + HumanTime.format(Instant.ofEpochSecond(time), zone))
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
