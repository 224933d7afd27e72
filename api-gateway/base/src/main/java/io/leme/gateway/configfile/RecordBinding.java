package io.leme.gateway.configfile;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Binds an object of a configuration file to a record whose components are its fields.
///
/// A component is a `String`, a `boolean`, a record, a `List` of these, or a [ConfigField] if the
/// reader validates the value further. An absent field is empty or false. A component named `self`
/// receives the object itself, and [JsonProperty] gives a field another name.
///
/// Jackson's `ObjectMapper` is not used for this step, because it stops at the first error and
/// quotes values, which may be secrets.
final class RecordBinding {
    private RecordBinding() {}

    static <R> R bind(ConfigField object, Class<R> type, List<String> ignored) {
        Set<String> unknown = new LinkedHashSet<>();
        object.object().value().fieldNames().forEachRemaining(unknown::add);
        ignored.forEach(unknown::remove);
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
            String name = renamed == null ? component.getName() : renamed.value();
            if (name.equals("self")) {
                values.add(object);
            } else {
                unknown.remove(name);
                values.add(value(object.at(name), component.getGenericType()));
            }
        }
        unknown.forEach(name -> object.source().unknown.accept(object, name));
        return create(type, values);
    }

    private static Object value(ConfigField field, Type type) {
        return switch (type) {
            case Class<?> plain when plain == ConfigField.class -> field;
            case Class<?> plain when plain == String.class -> field.text();
            case Class<?> plain when plain == boolean.class -> field.flag(false);
            case Class<?> nested when nested.isRecord() -> bind(field, nested, List.of());
            case ParameterizedType list when list.getRawType().equals(List.class) ->
                    field.elements().stream()
                            .map(each -> value(each, list.getActualTypeArguments()[0]))
                            .toList();
            default -> throw new IllegalArgumentException("unsupported type " + type);
        };
    }

    private static <R> R create(Class<R> type, List<Object> values) {
        var types = Stream.of(type.getRecordComponents()).map(RecordComponent::getType);
        try {
            Constructor<R> canonical = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("can't create a " + type, e);
        }
    }
}
