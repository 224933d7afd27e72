package io.leme.gateway.server.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.admission.AdmissionExpressions.ResultType;
import io.leme.gateway.authn.AccessExpression;
import io.leme.gateway.authn.AccessRuleException;
import io.leme.gateway.codec.GoDuration;
import io.leme.gateway.codec.syntax.YamlDocument;
import io.leme.gateway.meta.status.FieldError;
import io.leme.gateway.registry.cel.AccessExpressions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A field of a configuration file, which may be absent. Reading it checks its type. Errors are
/// collected, so that the operator sees all at once.
///
/// @param errors of the whole file
record ConfigField(String path, JsonNode value, Set<FieldError> errors) {
    private static final String GROUP = "apiserver.config.k8s.io/";

    /// The top of a file in YAML or JSON.
    static ConfigField parse(Path file, String text) {
        try {
            return new ConfigField("", YamlDocument.strict(text), new LinkedHashSet<>());
        } catch (IOException e) {
            throw new AccessFileException(file, e);
        }
    }

    void requireKind(String kind) {
        at("kind").oneOf(List.of(kind));
        at("apiVersion").oneOf(List.of(GROUP + "v1", GROUP + "v1beta1", GROUP + "v1alpha1"));
    }

    /// @throws AccessFileException with all errors so far
    void requireValid(Path file) {
        if (!errors.isEmpty()) {
            throw new AccessFileException(
                    file,
                    errors.stream().map(FieldError::toString).collect(Collectors.joining("; ")));
        }
    }

    ConfigField at(String name) {
        return new ConfigField(path.isEmpty() ? name : path + "." + name, value.path(name), errors);
    }

    boolean isPresent() {
        return !value.isMissingNode() && !value.isNull();
    }

    /// Requires an object without other fields.
    ConfigField only(String... names) {
        requireType(value.isObject(), "an object");
        value.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !List.of(names).contains(name))
                .forEach(name -> at(name).forbidden("unknown field"));
        return this;
    }

    List<ConfigField> elements() {
        requireType(value.isArray(), "a list");
        return IntStream.range(0, value.isArray() ? value.size() : 0)
                .mapToObj(i -> new ConfigField(path + "[" + i + "]", value.path(i), errors))
                .toList();
    }

    List<ConfigField> elements(int most) {
        if (value.size() > most) {
            errors.add(FieldError.tooMany(path, value.size(), most));
        }
        return elements();
    }

    /// Empty if the field is absent.
    String text() {
        requireType(value.isTextual(), "a string");
        return value.asText("");
    }

    boolean hasText() {
        return !text().isEmpty();
    }

    String requiredText() {
        if (!hasText()) {
            required("");
        }
        return text();
    }

    /// Requires a text that is not among those seen, and adds it to them.
    String uniqueText(Set<String> seen) {
        if (hasText() && !seen.add(text())) {
            errors.add(FieldError.duplicate(path, text()));
        }
        return requiredText();
    }

    String oneOf(List<String> supported) {
        if (hasText() && !supported.contains(text())) {
            errors.add(FieldError.notSupported(path, text(), supported));
        }
        return requiredText();
    }

    boolean flag(boolean absent) {
        requireType(value.isBoolean(), "a boolean");
        return isPresent() ? value.booleanValue() : absent;
    }

    /// Zero if the field is absent.
    Duration duration() {
        Optional<Duration> duration = GoDuration.parse(text()).filter(each -> !each.isNegative());
        requireType(duration.isPresent(), "a duration > 0s");
        return duration.orElse(Duration.ZERO);
    }

    /// Compiles the text. The result for a wrong one always fails.
    AccessExpression expression(AccessExpressions language, ResultType type) {
        try {
            return language.compile(requiredText(), type);
        } catch (EvaluationException wrong) {
            if (hasText()) {
                invalid(String.valueOf(wrong.getMessage()));
            }
            return _ -> {
                throw new AccessRuleException(path + " is invalid");
            };
        }
    }

    void required(String why) {
        errors.add(FieldError.required(path, why));
    }

    void invalid(String why) {
        errors.add(FieldError.invalid(path, value.asText(""), why));
    }

    void forbidden(String why) {
        errors.add(FieldError.forbidden(path, why));
    }

    private void requireType(boolean fits, String type) {
        if (isPresent() && !fits) {
            invalid("must be " + type);
        }
    }
}
