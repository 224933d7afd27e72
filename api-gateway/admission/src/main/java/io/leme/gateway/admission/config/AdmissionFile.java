package io.leme.gateway.admission.config;

import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// The sections of `--admission-control-config-file`: for each plugin an object, or the path of a
/// file with one.
final class AdmissionFile {

    private final AdmissionSettings settings;
    private final Optional<ConfigField> top;

    /// The sections that were not asked for so far, by the names of their plugins.
    private final Map<String, Supplier<ConfigField>> unread = new TreeMap<>();

    private record Configuration(List<Plugin> plugins) {}

    private record Plugin(ConfigField name, ConfigField path, ConfigField configuration) {}

    /// The sections of the two plugins that have no kind; one that they name anyway is ignored. A
    /// file that has one of these fields at its top is such a section.
    record Untyped(ConfigField imagePolicy, ConfigField podNodeSelectorPluginConfig) {
        static Untyped of(ConfigField section) {
            return section.as(Untyped.class, "apiVersion", "kind");
        }
    }

    AdmissionFile(AdmissionSettings settings) {
        this.settings = settings;
        this.top = settings.file().map(AdmissionFile::parse);
        top.ifPresent(this::index);
    }

    private static ConfigField parse(Path file) {
        return ConfigField.read(file).object();
    }

    private void index(ConfigField content) {
        if (!content.at("kind").text().equals("AdmissionConfiguration")) {
            if (content.value().has("imagePolicy")) {
                unread.put(BuiltInPlugin.IMAGE_POLICY.nameInKubernetes(), () -> content);
            }
            if (content.value().has("podNodeSelectorPluginConfig")) {
                unread.put(BuiltInPlugin.POD_NODE_SELECTOR.nameInKubernetes(), () -> content);
            }
            if (!unread.isEmpty()) {
                var _ = Untyped.of(content);
                return;
            }
        }
        var versions = List.of("apiserver.config.k8s.io/v1", "apiserver.k8s.io/v1alpha1");
        var file = content.asKind(Configuration.class, "AdmissionConfiguration", versions);
        Set<String> names = new HashSet<>();
        for (Plugin plugin : file.plugins) {
            String name = plugin.name.uniqueText(names);
            plugin.name.check(
                    name.isEmpty() || BuiltInPlugin.isKnown(name), "there is no such plugin");
            if (plugin.configuration.isPresent()) {
                unread.put(name, plugin.configuration::object);
            } else {
                plugin.path.siblingFile().ifPresent(path -> unread.put(name, () -> parse(path)));
            }
        }
    }

    /// Reads the section of a plugin; empty if the plugin is off or has none.
    ///
    /// @throws ConfigFileException if the section is a file of its own, and is invalid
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
            throw new ConfigFileException(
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

    /// @throws ConfigFileException with all errors so far
    void requireValid() {
        top.ifPresent(ConfigField::requireValid);
    }
}
