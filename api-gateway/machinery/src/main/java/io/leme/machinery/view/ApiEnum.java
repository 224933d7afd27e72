package io.leme.machinery.view;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A constant that the API spells as its name in camel case: `ON_FAILURE` is `OnFailure`.
public interface ApiEnum {
    int ordinal();

    default String text() {
        return EnumTexts.BY_TYPE.get(getClass()).get(ordinal());
    }

    default boolean is(JsonNode value) {
        return text().equals(value.textValue());
    }

    /// Empty if the value is absent or unknown.
    static <E extends Enum<E> & ApiEnum> Optional<E> of(Class<E> type, JsonNode value) {
        for (E constant : EnumSet.allOf(type)) {
            if (constant.is(value)) {
                return Optional.of(constant);
            }
        }
        return Optional.empty();
    }

    static List<String> texts(ApiEnum... constants) {
        return Stream.of(constants).map(ApiEnum::text).toList();
    }
}
