package io.leme.gateway.registry.memory;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.common.syntax.GoDuration;
import io.leme.machinery.meta.status.FieldError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Reads a field of an object and checks its type. A value of the wrong type is reported as an
/// error, and then treated as absent.
///
/// @param errors receives the mistakes
public record StrictField(String path, JsonNode value, Consumer<FieldError> errors) {
    private static final int MAX_TEXTS = 100;

    public StrictField at(String name) {
        return new StrictField(path.isEmpty() ? name : path + "." + name, value.path(name), errors);
    }

    public boolean isPresent() {
        return !value.isMissingNode() && !value.isNull();
    }

    /// Requires an object without other fields.
    public StrictField only(String... names) {
        if (is(value.isObject(), "an object")) {
            String why = "unknown field; the known ones are " + String.join(", ", names);
            value.propertyStream()
                    .map(Map.Entry::getKey)
                    .filter(name -> !List.of(names).contains(name))
                    .forEach(name -> at(name).forbidden(why));
        }
        return this;
    }

    /// Empty if the field is absent.
    public String text() {
        return is(value.isTextual(), "a string") ? value.textValue() : "";
    }

    /// The elements of a list of strings.
    public List<StrictField> elements() {
        if (!is(value.isArray(), "a list of strings")) {
            return List.of();
        }
        if (value.size() > MAX_TEXTS) {
            errors.accept(FieldError.tooMany(path, value.size(), MAX_TEXTS));
            return List.of();
        }
        return IntStream.range(0, value.size())
                .mapToObj(i -> new StrictField(path + "[" + i + "]", value.path(i), errors))
                .toList();
    }

    public Optional<Long> integer() {
        return is(value.isIntegralNumber() && value.canConvertToLong(), "a 64-bit integer")
                ? Optional.of(value.longValue())
                : Optional.empty();
    }

    public Optional<Double> number() {
        return is(value.isNumber(), "a number")
                ? Optional.of(value.doubleValue())
                : Optional.empty();
    }

    public Optional<Duration> duration() {
        Optional<Duration> parsed =
                value.isTextual() ? GoDuration.parse(value.textValue()) : Optional.empty();
        return is(parsed.isPresent(), "a duration such as 500ms") ? parsed : Optional.empty();
    }

    public void required(String why) {
        errors.accept(FieldError.required(path, why));
    }

    public void invalid(String why) {
        errors.accept(FieldError.invalid(path, new FieldError.Verbatim(value.toString()), why));
    }

    public void notSupported(List<String> supported) {
        errors.accept(FieldError.notSupported(path, value.asText(""), supported));
    }

    public void forbidden(String why) {
        errors.accept(FieldError.forbidden(path, why));
    }

    private boolean is(boolean fits, String type) {
        if (isPresent() && !fits) {
            invalid("must be " + type);
        }
        return fits;
    }
}
