package io.leme.gateway.encryption;

import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.configfile.ConfigSource;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads an EncryptionConfiguration, by the rules and with the error texts of kube-apiserver.
public final class EncryptionFile {
    private static final String ANY = EncryptionConfig.ANY;
    private static final GroupResource EVERYTHING = new GroupResource(ANY, ANY);

    /// What kube-apiserver stores beside its resources.
    private static final Set<String> WITHOUT_API =
            Set.of("apiserveripinfo", "serviceipallocations", "servicenodeportallocations");

    /// Shorter than any key in base64.
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_-]{1,16}");

    private final EncryptionProviderReader providers = new EncryptionProviderReader();
    private final Set<GroupResource> earlier = new HashSet<>();

    private record Configuration(ConfigField apiVersion, ConfigField kind, ConfigField resources) {}

    private record ResourceRule(ConfigField resources, ConfigField providers) {}

    private EncryptionFile() {}

    /// Starts the encryption that is configured. The caller closes it.
    ///
    /// @param serverId names this gateway in metrics
    /// @throws ConfigFileException if the file is wrong
    public static Encryption open(
            EncryptionSettings settings,
            RequestMetrics metrics,
            Supplier<String> serverId,
            InstantSource clock) {
        if (settings.file().isEmpty()) {
            return Encryption.NONE;
        }
        Path file = settings.file().get();
        try {
            return new ConfiguredEncryption(
                    () -> read(settings),
                    settings.reloads() && Files.exists(file),
                    new EncryptionMetrics(metrics, serverId.get(), clock));
        } catch (IOException e) {
            throw new ConfigFileException(file, e);
        }
    }

    /// A generated file need not exist.
    public static EncryptionConfig read(EncryptionSettings settings) {
        return settings.file()
                .filter(file ->
                        !settings.generated() || !Files.notExists(file, LinkOption.NOFOLLOW_LINKS))
                .map(EncryptionFile::read)
                .orElse(EncryptionConfig.NONE);
    }

    /// @throws ConfigFileException with all errors of the file, and none of its keys
    public static EncryptionConfig read(Path file) {
        String text = ConfigSource.read(file);
        if (text.isEmpty()) {
            throw new ConfigFileException(
                    file, "the encryption provider configuration file is empty");
        }
        ConfigField root = parse(file, text);
        var top = root.as(Configuration.class);
        // The documentation of Kubernetes once had this name, so kube-apiserver still takes it.
        if (!top.kind.text().equals("EncryptionConfig") || !top.apiVersion.text().equals("v1")) {
            top.kind.oneOf(List.of("EncryptionConfiguration"));
            top.apiVersion.oneOf(List.of("apiserver.config.k8s.io/v1"));
        }
        List<EncryptionConfig.Rule> rules =
                atLeastOne(top.resources).stream().map(new EncryptionFile()::rule).toList();
        root.requireValid();
        var config = new EncryptionConfig(rules, EncryptionMetrics.hash(text));
        // `*.*` alone is accepted here, because kube-apiserver's configurations have it.
        boolean namesKeys =
                rules.stream()
                        .flatMap(rule -> rule.resources().stream())
                        .anyMatch(each -> each.group().equals(EncryptionConfig.KEYS.group()));
        if (namesKeys && LoadedKeys.of(config).encrypts(EncryptionConfig.KEYS)) {
            throw new ConfigFileException(file, EncryptionConfig.EXEMPT_KEYS);
        }
        return config;
    }

    /// Some errors of YAML quote the text, so all that looks like a key is taken out of them.
    private static ConfigField parse(Path file, String text) {
        try {
            return ConfigField.parse(file, text, EncryptionFile::refuseUnknown);
        } catch (ConfigFileException wrong) {
            String problem = String.valueOf(wrong.getMessage()).replace(file + ": ", "");
            throw new ConfigFileException(
                    file, problem.replaceAll("[A-Za-z0-9+/]{16,}=*", "REDACTED"));
        }
    }

    /// A key becomes part of a field's name if the space after `secret:` is missing, so only
    /// plausible names are shown.
    private static void refuseUnknown(ConfigField object, String name) {
        object.at(FIELD_NAME.matcher(name).matches() ? name : "REDACTED")
                .forbidden("unknown field");
    }

    private static List<ConfigField> atLeastOne(ConfigField list) {
        return list.notEmpty("at least one " + list.path() + " is required").elements();
    }

    private EncryptionConfig.Rule rule(ConfigField field) {
        var rule = field.as(ResourceRule.class);
        ConfigField names = rule.resources;
        List<GroupResource> resources = new ArrayList<>();
        for (ConfigField name : atLeastOne(names)) {
            resource(name).ifPresent(resources::add);
        }
        requireNoOverlap(names, resources);
        earlier.addAll(resources);
        return new EncryptionConfig.Rule(
                resources,
                atLeastOne(rule.providers).stream()
                        .flatMap(each -> providers.read(each).stream())
                        .toList());
    }

    private Optional<GroupResource> resource(ConfigField field) {
        String text = field.text();
        int dot = text.indexOf('.');
        if (text.isEmpty() || dot == 0) {
            field.invalid("must be RESOURCE or RESOURCE.GROUP");
            return Optional.empty();
        }
        var resource =
                dot < 0
                        ? new GroupResource("", text)
                        : new GroupResource(text.substring(dot + 1), text.substring(0, dot));
        problem(text, resource).or(() -> masking(resource)).ifPresent(field::invalid);
        return Optional.of(resource);
    }

    private static Optional<String> problem(String text, GroupResource resource) {
        if (!text.equals(text.toLowerCase(Locale.ROOT))) {
            return Optional.of("resource name should not contain capital letters");
        }
        if (text.equals(ANY)) {
            return Optional.of(
                    "use '*.' to encrypt all the resources from core API group or *.*"
                            + " to encrypt all resources");
        }
        if (WITHOUT_API.contains(text)) {
            return Optional.of("resources which do not have REST API/s cannot be encrypted");
        }
        return switch (resource.group()) {
            case "events.k8s.io" ->
                    Optional.of(
                            "'*.events.k8s.io' objects are stored using the 'events'"
                                    + " API group in etcd. Use 'events' instead in the"
                                    + " config file");
            case "extensions" ->
                    Optional.of(
                            "'extensions' group has been removed and cannot be used for"
                                    + " encryption");
            case ANY ->
                    Optional.of("encrypting the same resource across groups is not supported")
                            .filter(_ -> !resource.equals(EVERYTHING));
            default -> Optional.empty();
        };
    }

    private Optional<String> masking(GroupResource resource) {
        return Stream.of(new GroupResource(resource.group(), ANY), EVERYTHING)
                .filter(earlier::contains)
                .findFirst()
                .map(rule ->
                        "resource \"%s\" is masked by earlier rule \"%s\""
                                .formatted(shown(resource), shown(rule)));
    }

    private static String shown(GroupResource resource) {
        return resource.toString().equals(ANY) ? "*." : resource.toString();
    }

    private static void requireNoOverlap(ConfigField list, List<GroupResource> resources) {
        Set<GroupResource> distinct = new HashSet<>(resources);
        var shown = FieldError.Verbatim.ofTexts(list.texts());
        if (distinct.size() < resources.size()) {
            list.invalid(shown, "the same resource cannot be specified multiple times");
        }
        if (distinct.stream()
                .anyMatch(wide -> distinct.stream().anyMatch(other -> covers(wide, other)))) {
            list.invalid(
                    shown,
                    "using overlapping resources such as 'secrets' and"
                            + " '*.' in the same resource list is not allowed as"
                            + " they will be masked");
        }
    }

    private static boolean covers(GroupResource wide, GroupResource other) {
        return !wide.equals(other)
                && (wide.equals(EVERYTHING) || wide.equals(new GroupResource(other.group(), ANY)));
    }
}
