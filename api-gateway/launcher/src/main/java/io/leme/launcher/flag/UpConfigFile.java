package io.leme.launcher.flag;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Reads the file of `leme up --config`: a YAML mapping from the names of flags to their values.
public final class UpConfigFile {
    /// The flag that is repeated for each item of a list, because its values contain commas.
    private static final String REPEATED = "tls-sni-cert-key";

    private static final Set<String> PATHS = Set.of("FILE", "DIR");

    private UpConfigFile() {}

    /// Relative paths in the file begin at its folder.
    ///
    /// @throws UsageException with all unknown names
    public static CommandLine read(Path file) {
        CommandLine line = UpSettings.commandLine(words(file));
        if (!line.problems().isEmpty()) {
            throw new UsageException(
                    line.problems().stream().map(problem -> file + ": " + problem).toList());
        }
        for (String flag : line.given()) {
            String value = line.text(flag);
            if (PATHS.contains(line.flag(flag).valueName()) && !value.matches("-?")) {
                line.forget(flag);
                line.assume(flag, List.of(file.toAbsolutePath().resolveSibling(value).toString()));
            }
        }
        return line;
    }

    private static List<String> words(Path file) {
        JsonNode root;
        try {
            root = ConfigField.read(file).value();
        } catch (ConfigFileException wrong) {
            throw new UsageException(String.valueOf(wrong.getMessage()));
        }
        if (!root.isObject()) {
            throw new UsageException(file + ": expected lines such as 'event-ttl: 2h'");
        }
        List<String> words = new ArrayList<>();
        root.forEachEntry((name, value) -> {
            if (value.isNull() || name.matches("config|help.*|h") || name.contains("=")) {
                throw new UsageException(file + ": " + name + " is no setting with a value");
            }
            String flag = "--" + name.replaceFirst("^--", "") + "=";
            List<String> values = values(value, file + ": " + name);
            if (name.equals(REPEATED)) {
                values.forEach(each -> words.add(flag + each));
            } else {
                words.add(flag + String.join(",", values));
            }
        });
        return words;
    }

    /// A mapping stands for a list of `NAME=VALUE`, as that of feature gates.
    private static List<String> values(JsonNode value, String place) {
        if (value.valueStream().anyMatch(JsonNode::isContainerNode)) {
            throw new UsageException(place + " is nested too deeply");
        }
        if (value.isObject()) {
            return value.propertyStream()
                    .map(each -> each.getKey() + "=" + each.getValue().asText())
                    .toList();
        }
        return value.isArray()
                ? value.valueStream().map(JsonNode::asText).toList()
                : List.of(value.asText());
    }
}
