package io.leme.launcher.machine;

import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.machine.ClusterRecord.Machine;
import io.leme.launcher.machine.MachinesReport.Finding;
import io.leme.launcher.machine.MachinesReport.Kind;
import io.leme.machinery.pki.ClusterKeys.Phase;
import io.leme.machinery.pki.PemFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Turns the [ClusterRecord] and the [MachineFacts] into problems for `leme status`.
final class ClusterFindings {
    /// A day, and the hour by which certificates are backdated.
    private static final Duration MAX_AGE_WITHOUT_BACKUP = Duration.ofHours(25);

    private final List<Finding> found = new ArrayList<>();

    private ClusterFindings() {}

    /// @param lacksBackup whether there are several machines, and nothing to restore them from
    static List<Finding> of(
            MachineContext context, Optional<LocalMachine> local, boolean lacksBackup) {
        var findings = new ClusterFindings();
        local.ifPresentOrElse(
                findings::addCluster,
                () ->
                        findings.addRemembered(
                                context.machine().name(), context.start().remembered().stream()));
        findings.addBackups(context, lacksBackup);
        return findings.found;
    }

    private void addBackups(MachineContext context, boolean lacksBackup) {
        if (context.machine().flags().hasPlainArchive()) {
            add(
                    Kind.PLAIN_ARCHIVE,
                    "The archive is not encrypted and lacks the cluster's keys, so it is no"
                            + " backup.",
                    "Make a key with 'openssl rand -base64 32 >FILE', and keep a copy elsewhere. "
                            + (context.machine().singleMachineFlag().isPresent()
                                    ? "Restart with --archive-key-file FILE."
                                    : "Run 'leme settings set --archive-key-file FILE', and"
                                            + " restart the machines in turn.")
                            + " Delete its older timelines when you no longer need them.");
        }
        if (lacksBackup && age(context).compareTo(MAX_AGE_WITHOUT_BACKUP) > 0) {
            add(
                    Kind.NO_BACKUP,
                    "The cluster is more than a day old, and has no backup.",
                    "Run 'leme backup FILE --key-file KEY --create-key' daily, or 'leme settings"
                            + " set --archive-url URL --archive-key-file KEY'.");
        }
    }

    /// That of the key of service accounts, which all machines share, no start renews, and a
    /// restore keeps. A CA's certificate begins in 1970.
    private static Duration age(MachineContext context) {
        Path file = context.data().identity("service-accounts").certificate();
        var certificate = PemFiles.certificates(file).getFirst();
        return Duration.between(certificate.getNotBefore().toInstant(), context.clock().instant());
    }

    private void addCluster(LocalMachine local) {
        ClusterRecord record = local.known();
        record.machines().forEach(machine -> addEntry(machine, record));
        Phase phase = local.keys().phase();
        if (phase != Phase.NO_REPLACEMENT) {
            add(
                    Kind.CA_REPLACEMENT,
                    "The CA is being replaced, and the old one is still trusted.",
                    phase == Phase.OLD_KEYS_SIGN
                            ? "Run 'leme ca replace' again."
                            : "Give clients new credentials, then run 'leme ca finish'.");
        }
        List<MachineFacts> all = local.facts();
        boolean allReported = all.size() == record.machines().size();
        List<String> stated =
                all.stream().flatMap(each -> each.settings().stated().stream()).toList();
        for (MachineFacts machine : all) {
            // A machine that has joined follows the flags of another one, while that states them.
            Predicate<String> forgotten =
                    flag -> !machine.settings().joined() || (allReported && !stated.contains(flag));
            addRemembered(
                    machine.name(), machine.settings().remembered().stream().filter(forgotten));
            addFacts(machine.name(), machine.settings(), machine.encryption().fault());
        }
        if (local.isRotating()) {
            add(
                    Kind.ENCRYPTION_KEYS,
                    "The encryption key is being rotated.",
                    "If 'leme encryption rotate' has ended, run it again.");
        }
    }

    private void addEntry(Machine machine, ClusterRecord record) {
        if (!machine.hasStarted()) {
            add(
                    Kind.UNFINISHED_JOIN,
                    machine.name() + " has not finished joining.",
                    "Repeat its 'leme up --join', or run 'leme member remove "
                            + machine.name()
                            + "'.");
            return;
        }
        Machine first = record.find(Machine::hasStarted).orElseThrow();
        List<String> flags =
                SavedFlags.differences(first.report().settings(), machine.report().settings());
        if (!flags.isEmpty()) {
            add(
                    Kind.DIFFERENT_SETTINGS,
                    "%s and %s differ in %s."
                            .formatted(first.name(), machine.name(), listed(flags)),
                    "Publish the right ones with 'leme settings set', and restart the machines in"
                            + " turn. One that is off gets them when it starts.");
        }
    }

    /// A generated encryption key stays in use without its flag.
    private void addRemembered(String name, Stream<String> flags) {
        String named = listed(flags.filter(flag -> !flag.equals("--encrypt-secrets")).toList());
        if (!named.isEmpty()) {
            add(
                    Kind.REMEMBERED_FLAG,
                    name + " has " + named + " only because it remembers an earlier start.",
                    "End a flag with 'leme settings unset NAME', or keep all with 'leme settings"
                            + " set'. Or state them to 'leme up' again; with --config it remembers"
                            + " none.");
        }
    }

    private void addFacts(String name, MachineFacts.Settings settings, String fault) {
        if (!settings.refusal().isEmpty()) {
            add(
                    Kind.DIFFERENT_SETTINGS,
                    name + " can't use the cluster's settings: " + settings.refusal() + ".",
                    "Mend that on its machine, or change them with 'leme settings'.");
        }
        if (!settings.pending().isEmpty()) {
            add(
                    Kind.RESTART_NEEDED,
                    name + " has not loaded the current " + listed(settings.pending()) + ".",
                    "Restart 'leme up' there, on one machine at a time. If you have edited a file,"
                            + " first check that it is valid.");
        }
        if (!settings.overridden().isEmpty()) {
            add(
                    Kind.OVERRIDDEN_FLAG,
                    "The cluster's settings override what %s was given for %s."
                            .formatted(name, listed(settings.overridden())),
                    "Publish that with 'leme settings set' or 'leme settings apply', or restart it"
                            + " without.");
        }
        if (!fault.isEmpty()) {
            add(
                    Kind.ENCRYPTION_KEYS,
                    name + " is not ready, because " + fault + ".",
                    "Give all machines the newest encryption keys.");
        }
    }

    private void add(Kind kind, String problem, String remedy) {
        found.add(new Finding(kind, problem, remedy));
    }

    private static String listed(List<String> flags) {
        return String.join(", ", flags);
    }
}
