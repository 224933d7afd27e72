package io.leme.launcher.machine;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.machinery.pki.ClusterKeys.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `leme status` can learn only from `leme up`.
///
/// @param local whether the members are those of `--members`
record MachinesReport(
        boolean local, List<Entry> machines, List<Finding> problems, LastBackup backup) {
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
        ENCRYPTION_KEYS("LemeKeyChangeUnfinished");

        final String alert;

        Kind(String alert) {
            this.alert = alert;
        }

        @JsonValue
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static MachinesReport of(
            boolean local, ClusterRecord record, Phase phase, List<Finding> further) {
        List<Machine> started = record.machines().stream().filter(Machine::hasStarted).toList();
        List<Finding> problems = new ArrayList<>();
        for (Machine machine : record.machines()) {
            if (!machine.hasStarted()) {
                problems.add(
                        new Finding(
                                Kind.UNFINISHED_JOIN,
                                machine.name() + " has not finished joining.",
                                "Repeat its 'leme up --join', or run 'leme member remove %s'."
                                        .formatted(machine.name())));
            } else if (!differences(started.getFirst(), machine).isEmpty()) {
                problems.add(
                        new Finding(
                                Kind.DIFFERENT_SETTINGS,
                                "%s and %s differ in %s."
                                        .formatted(
                                                started.getFirst().name(),
                                                machine.name(),
                                                differences(started.getFirst(), machine)),
                                "Publish the right ones with 'leme settings set', and restart the"
                                        + " machines in turn. One that is off gets them when it"
                                        + " starts."));
            }
        }
        if (phase != Phase.NO_REPLACEMENT) {
            problems.add(
                    new Finding(
                            Kind.CA_REPLACEMENT,
                            "The CA is being replaced, and the old one is still trusted.",
                            phase == Phase.OLD_KEYS_SIGN
                                    ? "Run 'leme ca replace' again."
                                    : "Give clients new credentials, then run 'leme ca finish'."));
        }
        problems.addAll(further);
        return new MachinesReport(
                local,
                started.stream()
                        .map(each -> new Entry(each.name(), each.report().gateway()))
                        .toList(),
                problems,
                LastBackup.UNKNOWN);
    }

    MachinesReport with(LastBackup last) {
        return new MachinesReport(local, machines, problems, last);
    }

    /// The number of problems of every kind, by its label.
    Map<String, Long> counts() {
        return Stream.of(Kind.values())
                .collect(
                        Collectors.toMap(
                                Kind::label,
                                kind ->
                                        problems.stream()
                                                .filter(each -> each.kind() == kind)
                                                .count()));
    }

    private static String differences(Machine one, Machine other) {
        return String.join(
                ", ", SavedFlags.differences(one.report().settings(), other.report().settings()));
    }
}
