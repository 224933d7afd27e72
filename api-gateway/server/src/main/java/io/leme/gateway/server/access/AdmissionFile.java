package io.leme.gateway.server.access;

import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The sections of `--admission-control-config-file`: for each plugin an object, or the path of a
/// file with one.
final class AdmissionFile {
    /// The fields of the two plugins whose sections have no kind. A file that has one of them at
    /// its top is their section.
    static final String IMAGE_POLICY = "imagePolicy";

    static final String NODE_SELECTORS = "podNodeSelectorPluginConfig";

    private final AdmissionSettings settings;
    private final Optional<ConfigField> top;

    /// The sections that were not asked for so far, by the names of their plugins.
    private final Map<String, Supplier<ConfigField>> unread = new TreeMap<>();

    AdmissionFile(AdmissionSettings settings) {
        this.settings = settings;
        this.top = settings.file().map(AdmissionFile::parse);
        top.ifPresent(content -> index(settings.file().orElseThrow(), content));
    }

    private static ConfigField parse(Path file) {
        return ConfigField.parse(file, ReloadedFile.read(file)).object();
    }

    private void index(Path file, ConfigField content) {
        boolean legacy = content.value().has(IMAGE_POLICY) || content.value().has(NODE_SELECTORS);
        if (legacy && !content.at("kind").text().equals("AdmissionConfiguration")) {
            Map.of(
                            IMAGE_POLICY,
                            BuiltInPlugin.IMAGE_POLICY,
                            NODE_SELECTORS,
                            BuiltInPlugin.POD_NODE_SELECTOR)
                    .forEach((field, plugin) -> {
                        if (content.value().has(field)) {
                            unread.put(plugin.nameInKubernetes(), () -> content);
                        }
                    });
            var _ = withoutKind(content);
            return;
        }
        typed(
                content,
                "AdmissionConfiguration",
                List.of("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1"),
                "plugins");
        Set<String> names = new HashSet<>();
        for (ConfigField plugin : content.at("plugins").elements()) {
            String name = plugin.only("name", "path", "configuration").at("name").uniqueText(names);
            if (!name.isEmpty() && !BuiltInPlugin.isKnown(name)) {
                plugin.at("name").invalid("there is no such plugin");
            }
            if (plugin.at("configuration").isPresent()) {
                unread.put(name, () -> plugin.at("configuration").object());
            } else {
                path(plugin.at("path"))
                        .ifPresent(
                                path -> unread.put(name, () -> parse(file.resolveSibling(path))));
            }
        }
    }

    /// Reads the section of a plugin; empty if the plugin is off or has none.
    ///
    /// @throws AccessFileException if the section is a file of its own, and is invalid
    <T> Optional<T> section(BuiltInPlugin plugin, Function<ConfigField, T> reader) {
        if (!settings.plugins().contains(plugin)) {
            return Optional.empty();
        }
        return Optional.ofNullable(unread.remove(plugin.nameInKubernetes()))
                .map(Supplier::get)
                .map(section -> {
                    T read = reader.apply(section);
                    if (section.source() != top.orElseThrow().source()) {
                        section.requireValid();
                    }
                    return read;
                });
    }

    /// Like [#section], for a plugin that can't work without one.
    <T> Optional<T> required(BuiltInPlugin plugin, Function<ConfigField, T> reader) {
        if (settings.plugins().contains(plugin) && !unread.containsKey(plugin.nameInKubernetes())) {
            requireValid();
            throw new AccessFileException(
                    settings.file().orElse(Path.of("--admission-control-config-file")),
                    "the admission plugin "
                            + plugin.nameInKubernetes()
                            + " is on, and needs a configuration");
        }
        return section(plugin, reader);
    }

    List<String> unread() {
        return List.copyOf(unread.keySet());
    }

    /// @throws AccessFileException with all errors so far
    void requireValid() {
        top.ifPresent(ConfigField::requireValid);
    }

    /// Requires an object of a kind, with no other fields.
    static void typed(ConfigField object, String kind, List<String> versions, String... fields) {
        object.only(
                Stream.concat(Stream.of("apiVersion", "kind"), Stream.of(fields))
                        .toArray(String[]::new));
        object.at("kind").oneOf(List.of(kind));
        object.at("apiVersion").oneOf(versions);
    }

    /// Requires a section of the plugins that have no kind. One that it names anyway is ignored.
    static ConfigField withoutKind(ConfigField section) {
        return section.only("apiVersion", "kind", IMAGE_POLICY, NODE_SELECTORS);
    }

    /// Zero if the field is absent.
    static int integer(ConfigField field) {
        boolean fits = field.value().isIntegralNumber() && field.value().canConvertToInt();
        if (field.isPresent() && !fits) {
            field.invalid("must be an integer");
        }
        return fits ? field.value().intValue() : 0;
    }

    /// Empty if the field is absent or invalid.
    static Optional<Path> path(ConfigField field) {
        if (field.text().contains("\0")) {
            field.invalid("is no path");
            return Optional.empty();
        }
        return field.hasText() ? Optional.of(Path.of(field.text())) : Optional.empty();
    }
}
