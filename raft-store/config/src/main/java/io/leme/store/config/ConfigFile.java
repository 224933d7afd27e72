package io.leme.store.config;

import io.leme.common.cli.FlagSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.UnicodeReader;

/// Reads settings from a YAML or JSON file (etcd: `--config-file`). Their names are those of the
/// flags, in any case, except in a few sections. Durations may be integers in nanoseconds, as in
/// etcd. Unlike there, a text such as `0123` stays as it is typed, and a second document is
/// refused.
final class ConfigFile {
    private static final int MOST_BYTES = 1 << 20;
    private static final String CLIENT = "client-transport-security.";
    private static final String PEER = "peer-transport-security.";
    private static final String DISCOVERY = "discovery-config.";

    /// The name of a tag or an alias in an error, which may be a password without its quotes.
    private static final Pattern NAME =
            Pattern.compile("(?<=the tag|undefined alias|tag handle) .*");

    /// Settings whose flags do not follow from their section and their name.
    private static final Map<String, String> RENAMED =
            Map.of(
                    CLIENT + "allowed-cn",
                    "client-cert-allowed-cn",
                    CLIENT + "allowed-hostname",
                    "client-cert-allowed-hostname",
                    PEER + "allowed-cn",
                    "peer-cert-allowed-cn",
                    PEER + "allowed-hostname",
                    "peer-cert-allowed-hostname",
                    DISCOVERY + "client.auth.username",
                    "discovery-user",
                    "experimental-snapshot-catch-up-entries",
                    "snapshot-catchup-entries");

    /// The prefix of the flags of each section.
    private static final Map<String, String> SECTIONS =
            Map.of(
                    "",
                    "",
                    CLIENT,
                    "",
                    PEER,
                    "peer-",
                    "socket-options.",
                    "socket-",
                    DISCOVERY,
                    "discovery-",
                    DISCOVERY + "client.",
                    "discovery-",
                    DISCOVERY + "client.secure.",
                    "discovery-",
                    DISCOVERY + "client.auth.",
                    "discovery-");

    private final Path path;
    private final FlagValues values;
    private final List<Setting> settings = new ArrayList<>();
    private final Map<String, Integer> lines = new HashMap<>();
    private final Map<String, String> typed = new HashMap<>();

    /// @param name the name in the file, after those of its sections
    /// @param flag the name of its flag, which may not exist
    /// @param value in the syntax of the flag; empty for null
    /// @param place the file and the line
    record Setting(String name, String flag, Optional<String> value, String place) {}

    private ConfigFile(Path path, FlagValues values) {
        this.path = path;
        this.values = values;
    }

    static List<Setting> read(Path path, FlagValues values) {
        ConfigFile file = new ConfigFile(path, values);
        file.read();
        return file.settings;
    }

    private void read() {
        try {
            // Go's parser takes tabs between tokens, and SnakeYAML does not.
            String text = text().replace('\t', ' ');
            Iterator<Node> nodes = new Yaml().composeAll(new StringReader(text)).iterator();
            if (nodes.hasNext()) {
                findLines("", nodes.next());
            }
            nodes.forEachRemaining(further -> {
                if (!further.getTag().equals(Tag.NULL)) {
                    problem("has a second document; merge it into the first");
                }
            });
            section("", firstDocument(text));
        } catch (IOException unreadable) {
            problem("cannot be read: " + unreadable);
        } catch (MarkedYAMLException malformed) {
            problem(
                    "is not valid YAML: line %d: %s"
                            .formatted(
                                    malformed.getProblemMark().getLine() + 1,
                                    NAME.matcher(malformed.getProblem()).replaceFirst("")));
        } catch (YAMLException malformed) {
            problem("is not valid YAML: " + malformed.getMessage());
        }
    }

    /// A byte order mark selects UTF-8 or UTF-16.
    private String text() throws IOException {
        try (InputStream file = Files.newInputStream(path)) {
            byte[] content = file.readNBytes(MOST_BYTES + 1);
            if (content.length > MOST_BYTES) {
                throw new IOException("it has more than " + MOST_BYTES + " bytes");
            }
            try (Reader text = new UnicodeReader(new ByteArrayInputStream(content))) {
                return text.readAllAsString();
            }
        }
    }

    private void findLines(String section, Node node) {
        if (!(node instanceof MappingNode mapping)) {
            return;
        }
        for (NodeTuple entry : mapping.getValue()) {
            if (entry.getKeyNode() instanceof ScalarNode key) {
                String name = section + key.getValue().toLowerCase(Locale.ROOT);
                lines.put(name, key.getStartMark().getLine() + 1);
                if (entry.getValueNode() instanceof ScalarNode value) {
                    typed.put(name, value.getValue());
                }
                if (SECTIONS.containsKey(name + ".")) {
                    findLines(name + ".", entry.getValueNode());
                }
            }
        }
    }

    /// A setting that comes from a merge key has no line.
    private String place(String name) {
        return path + (lines.containsKey(name) ? " line " + lines.get(name) : "");
    }

    private static @Nullable Object firstDocument(String text) {
        Iterator<Object> documents = new Yaml(new DatesAsText()).loadAll(text).iterator();
        return documents.hasNext() ? documents.next() : null;
    }

    private void section(String section, @Nullable Object content) {
        switch (content) {
            case null -> {}
            case Map<?, ?> entries ->
                    entries.forEach((name, value) ->
                            entry(section, ("" + name).toLowerCase(Locale.ROOT), value));
            default -> {
                String name = section.replaceFirst(".$", "");
                problem(
                        name,
                        name.isEmpty() ? "holds no settings" : "holds no settings in " + name);
            }
        }
    }

    private void entry(String section, String name, @Nullable Object value) {
        if (SECTIONS.containsKey(section + name + ".")) {
            section(section + name + ".", value);
            return;
        }
        String flag = RENAMED.getOrDefault(section + name, SECTIONS.get(section) + name);
        if (value instanceof Map<?, ?> && values.setting(flag).isPresent()) {
            problem(section + name, "has a section in place of the value of " + section + name);
            return;
        }
        boolean nanos =
                value instanceof Number
                        && values.setting(flag).filter(ConfigFile::takesNanoseconds).isPresent();
        Optional<String> text =
                Optional.ofNullable(value).map(given -> text(given) + (nanos ? "ns" : ""));
        if (values.setting(flag).filter(ConfigFile::takesText).isPresent()) {
            text = text.map(converted -> typed.getOrDefault(section + name, converted));
        }
        settings.add(new Setting(section + name, flag, text, place(section + name)));
    }

    private static boolean takesText(FlagSpec flag) {
        return flag.valueName().matches("NAME.*|TOKEN|TEXT|PASSWORD|DIR|FILE");
    }

    /// The durations of the archive are not etcd's, and need a unit.
    private static boolean takesNanoseconds(FlagSpec flag) {
        return flag.valueName().equals("DURATION") && !flag.name().startsWith("--archive-");
    }

    /// Helm writes large integers with an exponent: `8.589934592e+09`.
    private static String text(Object value) {
        return switch (value) {
            case List<?> all ->
                    all.stream()
                            .filter(Objects::nonNull)
                            .map(String::valueOf)
                            .collect(Collectors.joining(","));
            case Double number when Double.isFinite(number) ->
                    BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
            default -> value.toString();
        };
    }

    private void problem(String what) {
        problem("", what);
    }

    private void problem(String name, String what) {
        values.problem("--config-file: " + place(name) + " " + what);
    }

    /// Leaves a name or a token such as `2024-01-31` as it is.
    private static final class DatesAsText extends SafeConstructor {
        DatesAsText() {
            super(new LoaderOptions());
            yamlConstructors.put(Tag.TIMESTAMP, new ConstructYamlStr());
        }
    }
}
