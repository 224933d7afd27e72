package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.machinery.meta.GroupResource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the flags for the store and for encryption at rest.
final class StoreOptions {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final Pattern OVERRIDE = Pattern.compile("([^/#]*)/([^/#]+)#([^#]+)");

    private static final GroupResource MASTER_LEASES = new GroupResource("", "apiserveripinfo");
    private static final GroupResource SERVICES = new GroupResource("", "services");
    private static final GroupResource ADDRESSES =
            new GroupResource("networking.k8s.io", "ipaddresses");

    private StoreOptions() {}

    static StoreAccess access(CommandLine line) {
        List<String> endpoints = line.list("--etcd-servers");
        if (endpoints.isEmpty()) {
            line.problem("--etcd-servers is needed");
        }
        FlagChecks.endpoints(line, line.nameOf("--etcd-servers"), endpoints);
        return new StoreAccess(
                endpoints,
                FlagChecks.file(line, "--etcd-cafile"),
                FlagChecks.keyPair(line, "--etcd-certfile", "--etcd-keyfile"),
                prefix(line));
    }

    static StorageSettings storage(
            CommandLine line, HistoryRetention history, Optional<Path> indexFolder) {
        String mediaType = FlagChecks.oneOf(line, "--storage-media-type", List.of(JSON, PROTOBUF));
        var settings =
                new StorageSettings(
                        encryption(line),
                        mediaType.equals(PROTOBUF),
                        overrides(line),
                        line.period("--event-ttl"),
                        Duration.ofSeconds(line.count("--lease-reuse-duration-seconds")),
                        line.period("--etcd-compaction-interval"),
                        line.isOn("--watch-cache"),
                        indexFolder,
                        history);
        if (settings.history().isOn() && settings.compactionInterval().isZero()) {
            line.warn(
                    "--history-retention is not enforced, because"
                            + " --etcd-compaction-interval is 0; the history is served as far as"
                            + " the store has it.");
        }
        checkPlacement(settings, line.list("--etcd-servers"), line);
        return settings;
    }

    private static void checkPlacement(
            StorageSettings settings, List<String> main, CommandLine line) {
        Function<GroupResource, List<String>> store =
                each -> settings.overrideOf(each).orElse(main);
        if (!store.apply(MASTER_LEASES).equals(main)) {
            line.problem(
                    "--etcd-servers-overrides: the leases of API servers must stay in the"
                            + " store of --etcd-servers; name single resources instead of /*");
        } else if (!store.apply(SERVICES).equals(store.apply(ADDRESSES))) {
            line.problem(
                    "--etcd-servers-overrides: /services and networking.k8s.io/ipaddresses"
                            + " must have the same URLs, or two services could get one"
                            + " address");
        }
    }

    private static Map<GroupResource, List<String>> overrides(CommandLine line) {
        Map<GroupResource, List<String>> overrides = new HashMap<>();
        for (String each : line.list("--etcd-servers-overrides")) {
            Matcher parts = OVERRIDE.matcher(each);
            if (!parts.matches()) {
                line.problem(
                        "--etcd-servers-overrides: "
                                + each
                                + " is not of the form GROUP/RESOURCE#URL;URL");
                continue;
            }
            List<String> endpoints = List.of(parts.group(3).split(";", -1));
            FlagChecks.endpoints(line, "--etcd-servers-overrides", endpoints);
            overrides.put(new GroupResource(parts.group(1), parts.group(2)), endpoints);
        }
        return overrides;
    }

    /// As in kube-apiserver, the slash before it may be missing, and one after it is ignored.
    static String prefix(CommandLine line) {
        String bare = line.text("--etcd-prefix").replaceAll("^/+|/+$", "");
        return bare.isEmpty() ? "" : "/" + bare;
    }

    private static EncryptionSettings encryption(CommandLine line) {
        Optional<Path> file = FlagChecks.file(line, "--encryption-provider-config");
        boolean reloads = line.isOn("--encryption-provider-config-automatic-reload");
        if (reloads && file.isEmpty()) {
            line.problem(
                    "--encryption-provider-config-automatic-reload must be set with"
                            + " --encryption-provider-config");
        }
        return new EncryptionSettings(file, reloads);
    }
}
