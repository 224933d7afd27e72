package io.leme.launcher.flag;

import io.leme.gateway.config.StorageSettings;
import io.leme.gateway.config.StoreAccess;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.machinery.meta.GroupResource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options of `leme gateway` about its store.
final class StoreOptions {
    private static final String JSON = "application/json";
    private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
    private static final Pattern OVERRIDE = Pattern.compile("([^/#]*)/([^/#]+)#([^#]+)");

    private static final GroupResource MASTER_LEASES = new GroupResource("", "apiserveripinfo");
    private static final GroupResource SERVICES = new GroupResource("", "services");
    private static final GroupResource ADDRESSES =
            new GroupResource("networking.k8s.io", "ipaddresses");

    private static final Option SERVERS =
            new Option(
                            "--etcd-servers",
                            "URL[,URL...]",
                            "Members of the store, http[s]://HOST:PORT. Needed.")
                    .orNamed("--store-endpoints");
    private static final Option AUTHORITY =
            new Option(
                            "--etcd-cafile",
                            "FILE",
                            "Authority that signs the store's certificates (default: the"
                                    + " platform's).")
                    .orNamed("--store-ca");
    private static final Option CERTIFICATE =
            new Option("--etcd-certfile", "FILE", "Certificate to show the store.")
                    .orNamed("--store-cert");
    private static final Option KEY =
            new Option("--etcd-keyfile", "FILE", "Key of --etcd-certfile.").orNamed("--store-key");
    static final Option PREFIX =
            new Option(
                    "--etcd-prefix",
                    "PREFIX",
                    StoreAccess.DEFAULT_PREFIX,
                    "Prefix of all keys in the store.");

    private static final Option OVERRIDES =
            new Option(
                    "--etcd-servers-overrides",
                    "GROUP/RESOURCE#URL[;URL...][,...]",
                    "Stores of their own for some resources, such as /events#https://HOST:PORT.");
    private static final Option MEDIA_TYPE =
            new Option(
                    "--storage-media-type",
                    "TYPE",
                    JSON,
                    "How built-in kinds are written; or " + PROTOBUF + ". Both are read.");
    private static final Option EVENT_TTL =
            new Option(
                    "--event-ttl",
                    "DURATION",
                    "1h",
                    "How long an event lasts after its last change; 0s is no limit.");
    private static final Option LEASE_REUSE =
            new Option(
                    "--lease-reuse-duration-seconds",
                    "SECONDS",
                    "60",
                    "How long further events share the lease of the store that an"
                            + " earlier one got.");
    private static final Option COMPACTION =
            new Option(
                    "--etcd-compaction-interval",
                    "DURATION",
                    "5m",
                    "Interval at which the history of the store is compacted; 0s is never.");

    static final List<Option> ALL =
            List.of(
                    SERVERS,
                    AUTHORITY,
                    CERTIFICATE,
                    KEY,
                    PREFIX,
                    OVERRIDES,
                    MEDIA_TYPE,
                    EVENT_TTL,
                    LEASE_REUSE,
                    COMPACTION,
                    HistoryOptions.OF_GATEWAY);

    private StoreOptions() {}

    static StoreAccess access(OptionValues values, FlagChecks checks) {
        List<String> endpoints = values.list(SERVERS);
        if (endpoints.isEmpty()) {
            checks.problems().add(SERVERS.name() + " is needed");
        }
        checks.endpoints(values.nameOf(SERVERS), endpoints);
        return new StoreAccess(
                endpoints,
                checks.file(values.nameOf(AUTHORITY), values.path(AUTHORITY)),
                checks.keyPair(values, CERTIFICATE, KEY),
                prefix(values));
    }

    static StorageSettings storage(OptionValues values, FlagChecks checks, List<String> notices) {
        String mediaType = values.text(MEDIA_TYPE);
        if (!mediaType.equals(JSON) && !mediaType.equals(PROTOBUF)) {
            checks.problems()
                    .add(
                            "%s: %s is neither %s nor %s"
                                    .formatted(MEDIA_TYPE.name(), mediaType, JSON, PROTOBUF));
        }
        var settings =
                new StorageSettings(
                        EncryptionOptions.settings(values, checks, notices),
                        mediaType.equals(PROTOBUF),
                        overrides(values, checks),
                        notNegative(EVENT_TTL, values.duration(EVENT_TTL), checks),
                        notNegative(
                                LEASE_REUSE,
                                Duration.ofSeconds(values.number(LEASE_REUSE)),
                                checks),
                        notNegative(COMPACTION, values.duration(COMPACTION), checks),
                        HistoryOptions.ofGateway(values, checks));
        if (settings.history().isOn() && settings.compactionInterval().isZero()) {
            notices.add(
                    "--history-retention limits nothing, because"
                            + " --etcd-compaction-interval is 0; the history is served as far as"
                            + " the store has it.");
        }
        checkPlacement(settings, values.list(SERVERS), checks.problems());
        return settings;
    }

    private static void checkPlacement(
            StorageSettings settings, List<String> main, List<String> problems) {
        Function<GroupResource, List<String>> store =
                each -> settings.overrideOf(each).orElse(main);
        if (!store.apply(MASTER_LEASES).equals(main)) {
            problems.add(
                    OVERRIDES.name()
                            + ": the leases of API servers must stay in the store of "
                            + SERVERS.name()
                            + "; name single resources instead of /*");
        } else if (!store.apply(SERVICES).equals(store.apply(ADDRESSES))) {
            problems.add(
                    OVERRIDES.name()
                            + ": /services and networking.k8s.io/ipaddresses must have"
                            + " the same URLs, or two services could get one address");
        }
    }

    private static Duration notNegative(Option option, Duration value, FlagChecks checks) {
        if (value.isNegative()) {
            checks.problems().add(option.name() + " must not be negative");
        }
        return value;
    }

    private static Map<GroupResource, List<String>> overrides(
            OptionValues values, FlagChecks checks) {
        Map<GroupResource, List<String>> overrides = new HashMap<>();
        for (String each : values.list(OVERRIDES)) {
            Matcher parts = OVERRIDE.matcher(each);
            if (!parts.matches()) {
                checks.problems()
                        .add(
                                OVERRIDES.name()
                                        + ": "
                                        + each
                                        + " is not of the form GROUP/RESOURCE#URL;URL");
                continue;
            }
            List<String> endpoints = List.of(parts.group(3).split(";", -1));
            checks.endpoints(OVERRIDES.name(), endpoints);
            overrides.put(new GroupResource(parts.group(1), parts.group(2)), endpoints);
        }
        return overrides;
    }

    /// As in kube-apiserver, the slash before it may be missing, and one after it is ignored.
    static String prefix(OptionValues values) {
        String bare = values.text(PREFIX).replaceAll("^/+|/+$", "");
        return bare.isEmpty() ? "" : "/" + bare;
    }
}
