package io.leme.gateway.configfile;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.codec.syntax.YamlDocument;
import io.leme.machinery.meta.status.FieldError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A field of a configuration file, which may be absent. Reading it checks its type.
///
/// @param source receives the errors
public record ConfigField(String path, JsonNode value, ConfigSource source) {
    /// The versions of AuthenticationConfiguration and AuthorizationConfiguration.
    public static final List<String> ACCESS_VERSIONS =
            Stream.of("v1", "v1beta1", "v1alpha1").map("apiserver.config.k8s.io/"::concat).toList();

    private static final Pattern UNKNOWN_ALIAS =
            Pattern.compile("unknown anchor '(.*)' referenced");

    /// Reads a file in YAML or JSON.
    public static ConfigField read(Path file) {
        return parse(file, ConfigSource.read(file));
    }

    /// Parses the text of a file. Repeated and unknown fields are errors.
    public static ConfigField parse(Path file, String text) {
        return parse(file, text, (object, name) -> object.at(name).forbidden("unknown field"));
    }

    /// @param unknown receives each unknown field: its object and its name
    public static ConfigField parse(
            Path file, String text, BiConsumer<ConfigField, String> unknown) {
        try {
            return new ConfigField(
                    "", YamlDocument.strict(text), new ConfigSource(file, text, unknown));
        } catch (IOException e) {
            throw new ConfigFileException(file, syntaxError(text, String.valueOf(e.getMessage())));
        }
    }

    /// Gives the line of an unknown alias in place of its name, which may be a password that begins
    /// with an asterisk.
    private static String syntaxError(String text, String message) {
        Matcher alias = UNKNOWN_ALIAS.matcher(message);
        if (!alias.find()) {
            return message;
        }
        long line = text.substring(0, text.indexOf("*" + alias.group(1)) + 1).lines().count();
        return "yaml: line " + line + ": unknown anchor referenced";
    }

    /// @throws ConfigFileException with all errors so far
    public void requireValid() {
        source.requireValid();
    }

    public ConfigField at(String name) {
        return new ConfigField(path.isEmpty() ? name : path + "." + name, value.path(name), source);
    }

    public boolean isPresent() {
        return !value.isMissingNode() && !value.isNull();
    }

    /// Requires an object.
    public ConfigField object() {
        requireType(value.isObject(), "an object");
        return this;
    }

    public List<ConfigField> elements() {
        requireType(value.isArray(), "a list");
        return IntStream.range(0, value.isArray() ? value.size() : 0)
                .mapToObj(i -> new ConfigField(path + "[" + i + "]", value.path(i), source))
                .toList();
    }

    public ConfigField atMost(int elements) {
        if (value.size() > elements) {
            source.add(FieldError.tooMany(path, value.size(), elements));
        }
        return this;
    }

    public ConfigField notEmpty(String why) {
        if (elements().isEmpty()) {
            required(why);
        }
        return this;
    }

    public List<String> texts() {
        return elements().stream().map(ConfigField::text).toList();
    }

    /// Binds an object to a record, as [RecordBinding] describes.
    ///
    /// @param ignored further fields that the object may have
    public <R extends Record> R as(Class<R> type, String... ignored) {
        return RecordBinding.bind(this, type, List.of(ignored));
    }

    /// Like [#as], for an object that has a `kind` and an `apiVersion`.
    public <R extends Record> R asKind(Class<R> type, String kind, List<String> versions) {
        at("kind").oneOf(List.of(kind));
        at("apiVersion").oneOf(versions);
        return as(type, "kind", "apiVersion");
    }

    public <R extends Record> List<R> asList(Class<R> type) {
        return elements().stream().map(each -> each.as(type)).toList();
    }

    /// Empty if the field is absent.
    public String text() {
        requireType(value.isTextual(), "a string");
        return value.asText("");
    }

    public boolean hasText() {
        return !text().isEmpty();
    }

    public String requiredText() {
        if (!hasText()) {
            required("");
        }
        return text();
    }

    /// Requires a text that is not among those seen, and adds it to them.
    public String uniqueText(Set<String> seen) {
        if (hasText() && !seen.add(text())) {
            source.add(FieldError.duplicate(path, text()));
        }
        return requiredText();
    }

    public String oneOf(List<String> supported) {
        if (hasText() && !supported.contains(text())) {
            source.add(FieldError.notSupported(path, text(), supported));
        }
        return requiredText();
    }

    /// The constant that the text names; after an error, the first one.
    public <E> E oneOf(E[] constants, Function<E, String> name) {
        List<String> names = Stream.of(constants).map(name).toList();
        return constants[Math.max(0, names.indexOf(oneOf(names)))];
    }

    /// Parses a text that may hold a secret; empty if it is absent or invalid.
    ///
    /// @param parser throws an [IllegalArgumentException] that does not quote the text
    public <T> Optional<T> parsed(Function<String, T> parser) {
        try {
            return hasText() ? Optional.of(parser.apply(text())) : Optional.empty();
        } catch (IllegalArgumentException wrong) {
            invalidWithoutValue(String.valueOf(wrong.getMessage()));
            return Optional.empty();
        }
    }

    /// The path as it is written; empty if it is absent or invalid.
    public Optional<Path> file() {
        boolean valid = !text().contains("\0");
        check(valid, "is not a valid path");
        return valid && hasText() ? Optional.of(Path.of(text())) : Optional.empty();
    }

    /// Like [#file], relative to the configuration file.
    public Optional<Path> siblingFile() {
        return file().map(source.file()::resolveSibling);
    }

    /// Zero if the field is absent.
    public int integer() {
        boolean fits = value.isIntegralNumber() && value.canConvertToInt();
        check(fits || !isPresent(), "must be an integer");
        return fits ? value.intValue() : 0;
    }

    public boolean flag(boolean absent) {
        requireType(value.isBoolean(), "a boolean");
        return isPresent() ? value.booleanValue() : absent;
    }

    /// Zero if the field is absent.
    public Duration duration() {
        Optional<Duration> duration = GoDuration.parse(text()).filter(each -> !each.isNegative());
        requireType(duration.isPresent(), "a duration > 0s");
        return duration.orElse(Duration.ZERO);
    }

    public void required(String why) {
        source.add(FieldError.required(path, why));
    }

    public void invalid(String why) {
        invalid(value.asText(""), why);
    }

    public void invalid(Object shown, String why) {
        source.add(FieldError.invalid(path, shown, why));
    }

    /// Reports the value as invalid unless the condition holds.
    public void check(boolean valid, String why) {
        if (!valid) {
            invalid(why);
        }
    }

    /// Like [#invalid], for a value that may hold a secret.
    public void invalidWithoutValue(String why) {
        source.add(new FieldError(FieldError.Type.INVALID, path, ": " + why));
    }

    public void forbidden(String why) {
        source.add(FieldError.forbidden(path, why));
    }

    private void requireType(boolean fits, String type) {
        if (isPresent() && !fits) {
            invalidWithoutValue("must be " + type);
        }
    }
}
