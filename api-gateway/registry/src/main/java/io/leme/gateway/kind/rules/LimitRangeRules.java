package io.leme.gateway.kind.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.validation.ValidatedField;

/// Limit ranges: their amounts, and missing defaults of containers. The default limit is the
/// maximum; the default request is the default limit, else the minimum.
public final class LimitRangeRules implements KindRules {
    @Override
    public void defaults(ObjectNode range) {
        for (JsonNode each : range.at("/spec/limits")) {
            if (each instanceof ObjectNode item
                    && item.path("type").asText("").equals("Container")) {
                fill(item, "default", item.path("max"));
                fill(item, "defaultRequest", item.path("default"));
                fill(item, "defaultRequest", item.path("min"));
            }
        }
    }

    @Override
    public void validate(ValidatedField range) {
        LimitRangeValidation.check(range.at("spec").at("limits"));
    }

    private static void fill(ObjectNode item, String field, JsonNode from) {
        from.properties()
                .forEach(amount -> {
                    ObjectNode amounts = item.withObjectProperty(field);
                    if (!amounts.has(amount.getKey())) {
                        amounts.set(amount.getKey(), amount.getValue());
                    }
                });
    }
}
