package io.leme.gateway.admission.pod;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/// Maps from resource names to quantities, as in requests, limits and quotas.
public final class ResourceAmounts {
    private static final BigDecimal KIBI = BigDecimal.valueOf(1024);

    private ResourceAmounts() {}

    public static Map<String, BigDecimal> all(JsonNode quantities) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        quantities
                .properties()
                .forEach(
                        each -> amounts.put(each.getKey(), Quantity.amountOrZero(each.getValue())));
        return amounts;
    }

    public static Map<String, BigDecimal> merged(
            Map<String, BigDecimal> left,
            Map<String, BigDecimal> right,
            BinaryOperator<BigDecimal> operator) {
        Map<String, BigDecimal> merged = new TreeMap<>(left);
        right.forEach((name, amount) -> merged.merge(name, amount, operator));
        return merged;
    }

    /// Formats an amount with the suffixes, binary or decimal, of another quantity.
    public static String text(BigDecimal amount, String like) {
        String plain = amount.toPlainString();
        return (like.endsWith("i")
                        ? Quantity.canonical(amount.divide(KIBI).toPlainString() + "Ki")
                        : Quantity.canonical(plain))
                .orElse(plain);
    }
}
