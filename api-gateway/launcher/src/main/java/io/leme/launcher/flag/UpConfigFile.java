package io.leme.launcher.flag;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.UsageException;
import io.leme.gateway.configfile.ConfigField;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.configfile.ConfigSource;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.codec.syntax.YamlScalar;
import java.io.IOException;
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
            String text = ConfigSource.read(file);
            // Its errors quote no passwords.
            var _ = ConfigField.parse(file, text);
            root = YamlDocument.texts(text);
        } catch (ConfigFileException | IOException wrong) {
            throw new UsageException(String.valueOf(wrong.getMessage()));
        }
        CommandLine declared = UpSettings.commandLine(List.of());
        if (!root.isObject()) {
            throw new UsageException(file + ": expected lines such as 'event-ttl: 2h'");
        }
        List<String> words = new ArrayList<>();
        root.forEachEntry((name, value) -> {
            if (value.isNull() || name.matches("config|help.*|h") || name.contains("=")) {
                throw new UsageException(file + ": " + name + " is no setting with a value");
            }
            String flag = "--" + name.replaceFirst("^--", "");
            boolean typed = declared.declares(flag) && isTyped(declared.flag(flag));
            List<String> values = values(value, typed, file + ": " + name);
            if (name.equals(REPEATED)) {
                values.forEach(each -> words.add(flag + "=" + each));
            } else {
                words.add(flag + "=" + String.join(",", values));
            }
        });
        return words;
    }

    /// Whether a flag takes booleans or numbers. Any other gets its text as it is typed.
    private static boolean isTyped(FlagSpec flag) {
        return flag.isSwitch()
                || flag.valueName().matches(".*BOOLEAN.*|N|PORT|BYTES|MB|MS|SECONDS|DAYS|YEARS");
    }

    /// A leading zero makes no octal number, because it makes none on the command line.
    private static String text(JsonNode value, boolean typed) {
        String text = value.asText();
        return typed && !text.matches("[0-9]+") ? YamlScalar.canonical(text) : text;
    }

    /// A mapping stands for a list of `NAME=VALUE`, as that of feature gates.
    private static List<String> values(JsonNode value, boolean typed, String place) {
        if (value.valueStream().anyMatch(JsonNode::isContainerNode)) {
            throw new UsageException(place + " is nested too deeply");
        }
        if (value.isObject()) {
            return value.propertyStream()
                    .map(each -> each.getKey() + "=" + text(each.getValue(), typed))
                    .toList();
        }
        return value.isArray()
                ? value.valueStream().map(each -> text(each, typed)).toList()
                : List.of(text(value, typed));
    }
}
