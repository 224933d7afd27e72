package io.leme.launcher.machine;

import io.leme.common.cli.UsageException;
import io.leme.gateway.config.AuthorizationMode;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.encryption.EncryptionFile;
import io.leme.gateway.encryption.LoadedKeys;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.SharedSettings.Content;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Checks and publishes the settings of `leme settings`.
record SettingsChange(MachineContext context, LocalMachine local) {
    /// @param files contents by flag
    /// @param replace whether all other settings end
    record Request(
            Map<String, List<String>> flags,
            Map<String, byte[]> files,
            List<String> unset,
            boolean replace,
            boolean dryRun) {}

    /// @param changed names of flags
    record Result(List<String> changed) {}

    /// @param flags with the paths of this machine's copies of the files
    /// @param id of the published settings; empty if these are only the flags of this machine
    record Overview(Map<String, List<String>> flags, String id, List<MachineFacts> machines) {}

    Overview show() throws IOException {
        synchronized (local) {
            local.follow(local.read());
            SavedFlags current = local.settings().current();
            Map<String, List<String>> flags = new TreeMap<>(current.shared());
            Path root = context.data().root();
            current.files()
                    .forEach((flag, file) ->
                            flags.put(flag, List.of(root.resolve(file).toString())));
            return new Overview(flags, local.settings().facts().seen(), local.facts());
        }
    }

    Result apply(Request request) throws IOException {
        context.machine()
                .singleMachineFlag()
                .ifPresent(flag -> {
                    throw Admissions.conflict(
                            "a cluster with " + flag + " has only the flags of 'leme up'");
                });
        synchronized (local) {
            local.beginChange();
            SharedSettings settings = local.settings();
            if (!request.replace() && !settings.facts().refusal().isEmpty()) {
                throw Admissions.conflict(
                        "this machine has refused the last change; ask another one, or use 'leme"
                                + " settings apply'");
            }
            SavedFlags current = settings.current();
            Content next =
                    merge(
                            request,
                            request.replace()
                                    ? new Content(Map.of(), Map.of())
                                    : settings.content(current));
            SavedFlags staged = context.files().stage(next);
            check(settings, staged, local.facts());
            if (!request.dryRun() && !settings.publish(next, local.keys())) {
                throw Admissions.conflict("the settings were changed meanwhile; try again");
            }
            var data = context.data();
            return new Result(SavedFlags.differences(current.digests(data), staged.digests(data)));
        }
    }

    private static Content merge(Request request, Content base) {
        var next = new Content(new TreeMap<>(base.flags()), new TreeMap<>(base.files()));
        Stream.of(request.unset(), request.flags().keySet(), request.files().keySet())
                .flatMap(names -> names.stream())
                .forEach(flag -> {
                    if (!SavedFlags.isShared(flag)) {
                        throw invalid(flag + " is a flag of one machine; give it to 'leme up'");
                    }
                    next.flags().remove(flag);
                    next.files().remove(flag);
                });
        next.flags().putAll(request.flags());
        next.files().putAll(request.files());
        return next;
    }

    private void check(SharedSettings settings, SavedFlags staged, List<MachineFacts> machines)
            throws IOException {
        try {
            UpSettings next = settings.settingsWith(staged);
            context.checks().check(next);
            requireSameData(next, machines);
            requireSameServiceAddress(next);
            if (next.api().authorization() instanceof AuthorizationSettings.ByFlags flags
                    && List.of(AuthorizationMode.NODE, AuthorizationMode.ALWAYS_DENY)
                            .containsAll(flags.modes())) {
                throw invalid(
                        "that --authorization-mode would lock out the administrators that roles"
                                + " name");
            }
            requireRoom(staged);
            context.checks().checkArchive(settings.current(), staged, context.data());
            context.checks().tryOut(staged, context.data());
        } catch (UsageException | StartupException wrong) {
            throw invalid(String.valueOf(wrong.getMessage()));
        }
    }

    /// While the machines restart in turn, each has to read what the others write.
    private void requireSameData(UpSettings next, List<MachineFacts> machines) {
        next.machine()
                .singleMachineFlag()
                .ifPresent(flag -> {
                    throw invalid(flag + " is a flag of one machine; give it to 'leme up'");
                });
        if (!next.gateway()
                .store()
                .prefix()
                .equals(context.settings().gateway().store().prefix())) {
            throw invalid("another --etcd-prefix would hide all objects, and with them all roles");
        }
        if (next.makesKey() && Files.notExists(next.data().encryption())) {
            throw invalid("'leme encryption rotate' turns on the encryption of secrets");
        }
        LoadedKeys keys = LoadedKeys.of(EncryptionFile.read(next.encryption()));
        LoadedKeys now = LoadedKeys.of(EncryptionFile.read(context.settings().encryption()));
        for (MachineFacts machine : machines) {
            LoadedKeys loaded = machine.encryption().keys();
            // One that was off during a rotation gets the current keys before it writes again.
            if (!keys.reads(loaded) && (now.reads(loaded) || machine.isRunning())) {
                throw invalid(
                        "the new encryption keys can't read what " + machine.name() + " writes");
            }
            if (machines.size() > 1 && !loaded.reads(keys) && machine.isRunning()) {
                throw invalid(
                        machine.name()
                                + " can't read what the new encryption keys write; first add them"
                                + " in second place, and restart all machines");
            }
        }
    }

    /// The Service keeps its address, which the next certificate of the gateway would lack.
    private void requireSameServiceAddress(UpSettings next) {
        var now = new ServiceNetwork(context.settings().api().services().network()).first();
        if (!new ServiceNetwork(next.api().services().network()).first().equals(now)) {
            throw invalid(
                    "pods reach the API at "
                            + now.address().getHostAddress()
                            + ", so --service-cluster-ip-range must go on beginning there");
        }
    }

    /// A store above its quota would refuse the change that raises it again.
    private void requireRoom(SavedFlags staged) {
        List<String> quota = staged.shared().getOrDefault("--quota-backend-bytes", List.of("0"));
        if (!quota.getLast().matches("-?(0|[1-9][0-9]{0,17})")) {
            throw invalid("--quota-backend-bytes takes up to 18 decimal digits here");
        }
        long bytes = Long.parseLong(quota.getLast());
        var maintenance = context.store().client().maintenance();
        long used = maintenance.status(maintenance.endpoints().getFirst()).size().totalBytes();
        if (bytes > 0 && bytes < 2 * used) {
            throw invalid(
                    "--quota-backend-bytes must be at least twice the "
                            + used
                            + " bytes that the store has");
        }
    }

    private static RuntimeException invalid(String why) {
        return ApiErrors.of(StatusReason.BAD_REQUEST, why + "; nothing is changed");
    }
}
