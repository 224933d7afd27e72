package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;

/// Reads a field such as `maxUnavailable`, which is a number or a percentage of a total.
public final class CountOrPercent {
    private CountOrPercent() {}

    /// @param value as the API has validated it; an absent one is zero
    public static int resolve(JsonNode value, int total, RoundingMode rounding) {
        if (!value.isTextual()) {
            return value.asInt();
        }
        return new BigDecimal(value.asText().replace("%", ""))
                .multiply(BigDecimal.valueOf(total, 2))
                .setScale(0, rounding)
                .min(BigDecimal.valueOf(Integer.MAX_VALUE))
                .intValue();
    }
}
