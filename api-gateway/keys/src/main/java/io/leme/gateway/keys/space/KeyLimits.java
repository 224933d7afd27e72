package io.leme.gateway.keys.space;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.wire.space.Amounts;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The limits of all namespaces, and their names in a `ResourceQuota`.
///
/// Threads: one follows the quotas, and any may ask.
public final class KeyLimits implements ResourceInformer.Listener, AutoCloseable {
    /// Each holds unless a quota of the namespace names it.
    private static final Amounts DEFAULT =
            Amounts.newBuilder().setKeys(1_000_000).setBytes(256L << 20).setLeases(10_000).build();

    static final String KEYS = "count/keys.kv.leme.io";
    static final String BYTES = "kv.leme.io/bytes";
    static final String LEASES = "count/leases.kv.leme.io";

    /// As long as a request waits for the store.
    private static final Duration QUOTAS_WAIT = Duration.ofSeconds(10);

    /// Sums of limits do not overflow.
    private static final BigDecimal GREATEST = BigDecimal.valueOf(1L << 56);

    private final Map<String, Map<String, ObjectNode>> quotas = new HashMap<>();
    private final Map<String, Amounts> limits = new ConcurrentHashMap<>();

    private @Nullable ResourceInformer informer;

    /// Without this, all namespaces have the default limits.
    public KeyLimits follow(Resource resourceQuotas) {
        informer = ResourceInformer.start(resourceQuotas, this);
        return this;
    }

    /// Waits until the quotas have first been read.
    void awaitQuotas() {
        if (informer != null && !ResourceInformer.awaitAll(List.of(informer), QUOTAS_WAIT)) {
            throw ApiErrors.retryLater("the quotas have not been read yet");
        }
    }

    @Override
    public void close() {
        if (informer != null) {
            informer.close();
        }
    }

    /// Never waits.
    Amounts of(String namespace) {
        return limits.getOrDefault(namespace, DEFAULT);
    }

    @Override
    public void put(NamespacedName name, ObjectNode quota) {
        boolean counts =
                quota.path("spec")
                        .path("hard")
                        .propertyStream()
                        .anyMatch(each -> isName(each.getKey()));
        if (counts) {
            quotas.computeIfAbsent(name.namespace(), _ -> new HashMap<>()).put(name.name(), quota);
            update(name.namespace());
        } else {
            remove(name);
        }
    }

    @Override
    public void remove(NamespacedName name) {
        quotas.computeIfPresent(
                name.namespace(),
                (_, all) -> {
                    all.remove(name.name());
                    return all.isEmpty() ? null : all;
                });
        update(name.namespace());
    }

    /// Whether a resource of a quota is one of keys.
    public static boolean isName(String resource) {
        return resource.equals(KEYS) || resource.equals(BYTES) || resource.equals(LEASES);
    }

    /// The amounts by their names.
    static Map<String, Long> named(Amounts usage) {
        return Map.of(KEYS, usage.getKeys(), BYTES, usage.getBytes(), LEASES, usage.getLeases());
    }

    /// A refusal of the store in the terms of quotas; other failures are returned unchanged.
    static Throwable explain(Throwable failure, String namespace) {
        return KeyErrors.inQuotaTerms(
                failure,
                namespace,
                amount -> amount.equals("keys") ? KEYS : amount.equals("bytes") ? BYTES : LEASES);
    }

    private void update(String namespace) {
        Map<String, ObjectNode> all = quotas.get(namespace);
        if (all == null) {
            limits.remove(namespace);
            return;
        }
        limits.put(
                namespace,
                Amounts.newBuilder()
                        .setKeys(lowest(all.values(), KEYS, DEFAULT.getKeys()))
                        .setBytes(lowest(all.values(), BYTES, DEFAULT.getBytes()))
                        .setLeases(lowest(all.values(), LEASES, DEFAULT.getLeases()))
                        .build());
    }

    /// A quota with scopes is for pods or claims, and does not count.
    private static long lowest(Collection<ObjectNode> quotas, String name, long otherwise) {
        return quotas.stream()
                .map(quota -> quota.path("spec"))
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
