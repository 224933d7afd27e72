package io.leme.gateway.admission.config;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.webhook.RuleObjectCheck;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.configfile.ConfigSource;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Webhook configurations, or policies and their bindings, that follow the files of a directory. No
/// user of the API can change them.
///
/// Threads: one at a time.
public final class StaticManifests {
    private static final Logger LOG = LoggerFactory.getLogger(StaticManifests.class);
    private static final Pattern MANIFEST = Pattern.compile("(?i).*\\.(yaml|yml|json)");
    private static final Pattern SEPARATOR = Pattern.compile("(?m)^---(?!\\S)");
    private static final String VERSION = "admissionregistration.k8s.io/v1";
    private static final String UNSUPPORTED = "not supported for static manifests";

    private final Path directory;
    private final List<String> kinds;
    private final UnaryOperator<ObjectNode> validation;
    private final Consumer<List<ObjectNode>> plugin;
    private Map<Path, String> texts;

    /// Why the files could not be read, which is logged once.
    private String lastError = "";

    private record ManifestList(List<ConfigField> items) {}

    /// Reads the directory, and gives its objects to the plugin.
    ///
    /// @param kinds that it may hold
    /// @param validation returns an object with its defaults, or throws an `ApiException`
    /// @param plugin gets all objects in the order of their names
    /// @throws ConfigFileException if a file can't be used
    public StaticManifests(
            Path directory,
            List<String> kinds,
            UnaryOperator<ObjectNode> validation,
            Consumer<List<ObjectNode>> plugin) {
        this.directory = directory;
        this.kinds = kinds;
        this.validation = validation;
        this.plugin = plugin;
        this.texts = readFiles();
        plugin.accept(objects(texts));
    }

    /// Applies the files if they have changed and are all valid.
    ///
    /// @throws ApiException if they can't be validated at present
    public void reload() {
        try {
            Map<Path, String> now = readFiles();
            if (!now.equals(texts)) {
                apply(now);
            }
            lastError = "";
        } catch (ConfigFileException wrong) {
            if (!lastError.equals(wrong.getMessage())) {
                lastError = String.valueOf(wrong.getMessage());
                LOG.warn("Keeping the previous manifests: {}", lastError);
            }
        }
    }

    /// Invalid files are not validated again until they change.
    private void apply(Map<Path, String> now) {
        try {
            plugin.accept(objects(now));
            LOG.info("Reloaded {}", directory);
        } catch (ConfigFileException wrong) {
            LOG.warn("Keeping the previous manifests: {}", wrong.getMessage());
        }
        texts = now;
    }

    private Map<Path, String> readFiles() {
        Map<Path, String> read = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.filter(file ->
                            MANIFEST.matcher(file.toString()).matches() && !Files.isDirectory(file))
                    .forEach(file -> read.put(file, ConfigSource.read(file)));
        } catch (IOException | UncheckedIOException e) {
            throw new ConfigFileException(directory, e);
        }
        return read;
    }

    private List<ObjectNode> objects(Map<Path, String> files) {
        List<ConfigField> manifests = new ArrayList<>();
        files.forEach((file, text) -> {
            long line = 0;
            for (String document : SEPARATOR.split(text, -1)) {
                // The empty lines keep the line numbers of errors those of the file.
                add(ConfigField.parse(file, "\n".repeat((int) line) + document), "", manifests);
                line += document.chars().filter(each -> each == '\n').count();
            }
        });
        Map<String, Set<String>> names = new HashMap<>();
        manifests.forEach(each -> check(each, names));
        List<ObjectNode> objects = new ArrayList<>();
        for (ConfigField each : manifests) {
            ConfigField policy = each.at("spec").at("policyName");
            if (policy.hasText()
                    && !names.getOrDefault(kinds.getFirst(), Set.of()).contains(policy.text())) {
                policy.invalid("there is no such policy in " + directory);
            }
            each.requireValid();
            objects.add(validated(each));
        }
        objects.sort(Comparator.comparing(each -> ObjectMeta.of(each).name()));
        return objects;
    }

    /// @param listedKind that the items of a typed list need not repeat
    private void add(ConfigField document, String listedKind, List<ConfigField> manifests) {
        String kind = document.object().at("kind").text();
        if (kind.equals("List") || kinds.stream().anyMatch(each -> kind.equals(each + "List"))) {
            var list = document.as(ManifestList.class, "apiVersion", "kind", "metadata");
            list.items.forEach(each -> add(each, kind.replaceFirst("List$", ""), manifests));
        } else if (document.value() instanceof ObjectNode object && !object.isEmpty()) {
            if (kind.isEmpty() && !listedKind.isEmpty()) {
                object.put("apiVersion", VERSION).put("kind", listedKind);
            }
            manifests.add(document);
        }
        document.requireValid();
    }

    /// The rules may depend on no object of the API.
    ///
    /// @param names of the objects so far, by their kinds
    private void check(ConfigField manifest, Map<String, Set<String>> names) {
        manifest.at("apiVersion").oneOf(List.of(VERSION));
        String kind = manifest.at("kind").oneOf(kinds);
        ConfigField name = manifest.at("metadata").object().at("name");
        if (!name.uniqueText(names.computeIfAbsent(kind, _ -> new HashSet<>()))
                .endsWith(RuleObjectCheck.STATIC_SUFFIX)) {
            name.invalid("must end with " + RuleObjectCheck.STATIC_SUFFIX);
        }
        NameRules.dnsSubdomain(name.text()).forEach(name::invalid);
        Stream.concat(
                        Stream.of("paramKind", "paramRef").map(manifest.at("spec")::at),
                        manifest.at("webhooks").elements().stream()
                                .map(each -> each.at("clientConfig").at("service")))
                .filter(ConfigField::isPresent)
                .forEach(each -> each.forbidden(UNSUPPORTED));
    }

    private ObjectNode validated(ConfigField manifest) {
        ObjectNode object = (ObjectNode) manifest.value();
        try {
            return validation.apply(object.deepCopy());
        } catch (ApiException refused) {
            refused.throwUnless(StatusReason.BAD_REQUEST, StatusReason.INVALID);
            manifest.at("metadata").at("name").invalid(refused.status().message());
            manifest.requireValid();
            throw refused;
        }
    }
}
