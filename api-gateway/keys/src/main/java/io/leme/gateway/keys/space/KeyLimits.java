package io.leme.gateway.keys.space;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.keys.store.KeyAmounts;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/// The limits of a namespace, and their names in a `ResourceQuota`.
public final class KeyLimits {
    /// Each holds unless a quota of the namespace names it.
    static final KeyAmounts DEFAULT = new KeyAmounts(1_000_000, 256L << 20, 10_000);

    static final String KEYS = "count/keys.kv.leme.io";
    static final String BYTES = "kv.leme.io/bytes";
    static final String LEASES = "count/leases.kv.leme.io";

    /// Sums of limits do not overflow.
    private static final BigDecimal GREATEST = BigDecimal.valueOf(1L << 56);

    private KeyLimits() {}

    /// Whether a resource of a quota is one of keys.
    public static boolean isName(String resource) {
        return resource.equals(KEYS) || resource.equals(BYTES) || resource.equals(LEASES);
    }

    /// The amounts by their names.
    static Map<String, Long> named(KeyAmounts usage) {
        return Map.of(KEYS, usage.keys(), BYTES, usage.bytes(), LEASES, usage.leases());
    }

    /// The lowest limits of the quotas. One with scopes is for pods or claims, and does not count.
    static KeyAmounts of(List<ApiObject> quotas) {
        return quotas.isEmpty()
                ? DEFAULT
                : new KeyAmounts(
                        lowest(quotas, KEYS, DEFAULT.keys()),
                        lowest(quotas, BYTES, DEFAULT.bytes()),
                        lowest(quotas, LEASES, DEFAULT.leases()));
    }

    private static long lowest(List<ApiObject> quotas, String name, long otherwise) {
        return quotas.stream()
                .map(quota -> quota.tree().path("spec"))
                .filter(spec ->
                        spec.path("scopes").isEmpty()
                                && spec.path("scopeSelector").path("matchExpressions").isEmpty())
                .map(spec -> spec.path("hard").path(name))
                .filter(JsonNode::isValueNode)
                .mapToLong(limit -> Quantity.amountOrZero(limit).min(GREATEST).longValue())
                .min()
                .orElse(otherwise);
    }
}
