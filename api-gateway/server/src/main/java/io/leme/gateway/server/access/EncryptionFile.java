package io.leme.gateway.server.access;

import io.leme.gateway.config.EncryptionSettings;
import io.leme.gateway.encryption.ConfiguredEncryption;
import io.leme.gateway.encryption.Encryption;
import io.leme.gateway.encryption.EncryptionConfig;
import io.leme.gateway.telemetry.EncryptionMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads an EncryptionConfiguration, by the rules and with the error texts of kube-apiserver.
public final class EncryptionFile {
    private static final String ANY = EncryptionConfig.ANY;
    private static final GroupResource EVERYTHING = new GroupResource(ANY, ANY);

    /// What kube-apiserver stores beside its resources.
    private static final Set<String> WITHOUT_API =
            Set.of("apiserveripinfo", "serviceipallocations", "servicenodeportallocations");

    private final EncryptionProviderReader providers = new EncryptionProviderReader();
    private final Set<GroupResource> earlier = new HashSet<>();

    private EncryptionFile() {}

    /// Starts the encryption that is configured. The caller closes it.
    ///
    /// @param serverId names this gateway in metrics
    /// @throws AccessFileException if the file is wrong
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
                    () -> read(file),
                    settings.reloads(),
                    new EncryptionMetrics(metrics, serverId.get(), clock));
        } catch (IOException e) {
            throw new AccessFileException(file, e);
        }
    }

    /// @throws AccessFileException with all errors of the file, and none of its keys
    public static EncryptionConfig read(Path file) {
        String text = ReloadedFile.read(file);
        if (text.isEmpty()) {
            throw new AccessFileException(
                    file, "the encryption provider configuration file is empty");
        }
        ConfigField top = parse(file, text);
        EncryptionProviderReader.only(top, "apiVersion", "kind", "resources");
        // The documentation of Kubernetes once had this name, so kube-apiserver still takes it.
        if (!top.at("kind").text().equals("EncryptionConfig")
                || !top.at("apiVersion").text().equals("v1")) {
            top.at("kind").oneOf(List.of("EncryptionConfiguration"));
            top.at("apiVersion").oneOf(List.of("apiserver.config.k8s.io/v1"));
        }
        List<EncryptionConfig.Rule> rules =
                atLeastOne(top.at("resources")).stream().map(new EncryptionFile()::rule).toList();
        top.requireValid();
        return new EncryptionConfig(rules, EncryptionMetrics.hash(text));
    }

    /// Some errors of YAML quote the text, so all that looks like a key is taken out of them.
    private static ConfigField parse(Path file, String text) {
        try {
            return ConfigField.parse(file, text);
        } catch (AccessFileException wrong) {
            String problem = String.valueOf(wrong.getMessage()).replace(file + ": ", "");
            throw new AccessFileException(
                    file, problem.replaceAll("[A-Za-z0-9+/]{16,}=*", "REDACTED"));
        }
    }

    private static List<ConfigField> atLeastOne(ConfigField list) {
        if (list.elements().isEmpty()) {
            list.required("at least one " + list.path() + " is required");
        }
        return list.elements();
    }

    private EncryptionConfig.Rule rule(ConfigField rule) {
        EncryptionProviderReader.only(rule, "resources", "providers");
        ConfigField names = rule.at("resources");
        List<GroupResource> resources = new ArrayList<>();
        for (ConfigField name : atLeastOne(names)) {
            resource(name).ifPresent(resources::add);
        }
        requireNoOverlap(names, resources);
        earlier.addAll(resources);
        return new EncryptionConfig.Rule(
                resources,
                atLeastOne(rule.at("providers")).stream()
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
                            "'extensions' group has been removed"
                                    + " and cannot be used for"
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
        var shown =
                FieldError.Verbatim.ofTexts(
                        list.elements().stream().map(ConfigField::text).toList());
        if (distinct.size() < resources.size()) {
            list.source()
                    .add(
                            FieldError.invalid(
                                    list.path(),
                                    shown,
                                    "the same resource cannot be specified multiple times"));
        }
        if (distinct.stream()
                .anyMatch(wide -> distinct.stream().anyMatch(other -> covers(wide, other)))) {
            list.source()
                    .add(
                            FieldError.invalid(
                                    list.path(),
                                    shown,
                                    "using overlapping resources such as 'secrets' and"
                                            + " '*.' in the same resource list is not allowed as"
                                            + " they will be masked"));
        }
    }

    private static boolean covers(GroupResource wide, GroupResource other) {
        return !wide.equals(other)
                && (wide.equals(EVERYTHING) || wide.equals(new GroupResource(other.group(), ANY)));
    }
}
