package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.cel.library.TypedValues;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// The value of `device` in a selector.
final class DeviceVariable {
    private DeviceVariable() {}

    /// @param device an entry of `spec.devices` of a ResourceSlice
    static Map<String, Object> of(String driver, JsonNode device) {
        return Map.of(
                "driver",
                driver,
                "allowMultipleAllocations",
                device.path("allowMultipleAllocations").asBoolean(),
                "attributes",
                new Domains(driver, device.path("attributes"), DeviceVariable::attribute),
                "capacity",
                new Domains(
                        driver,
                        device.path("capacity"),
                        each -> TypedValues.quantity(each.path("value").asText())));
    }

    private static Optional<Object> attribute(JsonNode value) {
        if (value.has("version")) {
            return TypedValues.version(value.path("version").asText());
        }
        if (value.has("int")) {
            return Optional.of(value.path("int").asLong());
        }
        return Optional.of(
                value.has("bool") ? value.path("bool").asBoolean() : value.path("string").asText());
    }

    /// Values by domain and name. A name without a domain has that of the driver, and an unknown
    /// domain has no values.
    private static final class Domains extends AbstractMap<String, Map<String, Object>> {
        private final Map<String, Map<String, Object>> known = new HashMap<>();

        Domains(String driver, JsonNode values, Function<JsonNode, Optional<Object>> convert) {
            for (Map.Entry<String, JsonNode> each : values.properties()) {
                int slash = each.getKey().indexOf('/');
                String domain = slash < 0 ? driver : each.getKey().substring(0, slash);
                Map<String, Object> named = known.computeIfAbsent(domain, _ -> new HashMap<>());
                convert.apply(each.getValue())
                        .ifPresent(value -> named.put(each.getKey().substring(slash + 1), value));
            }
        }

        @Override
        public Map<String, Object> get(Object domain) {
            return known.getOrDefault(domain, Map.of());
        }

        @Override
        public boolean containsKey(Object domain) {
            return true;
        }

        @Override
        public Set<Map.Entry<String, Map<String, Object>>> entrySet() {
            return known.entrySet();
        }
    }
}
