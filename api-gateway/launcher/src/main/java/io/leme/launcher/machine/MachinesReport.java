package io.leme.launcher.machine;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.machine.ClusterRecord.Machine;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What `leme status` can learn only from `leme up`.
///
/// @param local whether the members are those of `--members`
/// @param archiveHasKeys whether each machine would put the keys and settings into the archive
record MachinesReport(
        boolean local,
        List<Entry> machines,
        List<Finding> problems,
        LastBackup backup,
        boolean archiveHasKeys) {
    /// A machine that has started, with the URL of its gateway.
    record Entry(String name, String gateway) {}

    /// Something that needs attention.
    record Finding(Kind kind, String problem, String remedy) {
        @JsonProperty
        String alert() {
            return kind.alert;
        }
    }

    /// The kinds of findings, each with the alert that fires for it.
    enum Kind {
        UNFINISHED_JOIN("LemeJoinUnfinished"),
        DIFFERENT_SETTINGS("LemeSettingsDiffer"),
        RESTART_NEEDED("LemeSettingsDiffer"),
        REMEMBERED_FLAG("LemeFlagsMislead"),
        OVERRIDDEN_FLAG("LemeFlagsMislead"),
        CA_REPLACEMENT("LemeKeyChangeUnfinished"),
        ENCRYPTION_KEYS("LemeKeyChangeUnfinished"),
        PLAIN_ARCHIVE("LemeArchiveUnencrypted"),
        NO_BACKUP("LemeBackupMissing");

        final String alert;

        Kind(String alert) {
            this.alert = alert;
        }

        @JsonValue
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param machine empty if this one stores nothing about its cluster
    static MachinesReport of(
            MachineContext context, Optional<LocalMachine> machine, LastBackup backup) {
        ClusterRecord record = machine.map(LocalMachine::known).orElse(ClusterRecord.EMPTY);
        List<Entry> started =
                record.machines().stream()
                        .filter(Machine::hasStarted)
                        .map(each -> new Entry(each.name(), each.report().gateway()))
                        .toList();
        boolean archiveHasKeys =
                context.machine().flags().hasEncryptedArchive()
                        && !context.settings().follows()
                        && Files.notExists(context.data().backupMarker())
                        && record.machines().stream()
                                .filter(Machine::hasStarted)
                                .allMatch(each ->
                                        each.report()
                                                .settings()
                                                .containsKey(SavedFlags.ARCHIVE_KEY));
        boolean lacksBackup = started.size() > 1 && backup.epochMillis() == 0 && !archiveHasKeys;
        return new MachinesReport(
                context.hasLocalMembers(),
                started,
                ClusterFindings.of(context, machine, lacksBackup),
                backup,
                archiveHasKeys);
    }

    MachinesReport with(List<Finding> further) {
        var all = Stream.concat(problems.stream(), further.stream()).toList();
        return new MachinesReport(local, machines, all, backup, archiveHasKeys);
    }

    /// The number of problems of every kind, by its label.
    Map<String, Long> counts() {
        Map<String, Long> counts = new TreeMap<>();
        Stream.of(Kind.values()).forEach(kind -> counts.put(kind.label(), 0L));
        problems.forEach(each -> counts.merge(each.kind().label(), 1L, Long::sum));
        return counts;
    }
}
