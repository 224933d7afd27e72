package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.gateway.webhook.WebhookConnections;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Caches the webhook clients of the definitions in the catalog. A client and its connections are
/// reused from catalog to catalog while its definition has the same `webhook`.
///
/// A watch that was opened earlier may still use an evicted client; its connections are closed when
/// the last such watch has ended.
///
/// Threads: the one that builds the catalogs.
final class ConversionWebhookCache {
    private final RandomGenerator random;
    private final WebhookConnections connections;
    private Map<Key, ConversionWebhookClient> current = new HashMap<>();
    private Map<Key, ConversionWebhookClient> previous = Map.of();

    private record Key(GroupVersionKind kind, JsonNode conversion) {}

    /// @param random generates request UIDs
    ConversionWebhookCache(ServiceResolver services, RandomGenerator random) {
        this.connections = new WebhookConnections(services);
        this.random = random;
    }

    /// @param kind in the storage version
    /// @param conversion the `webhook` of the definition
    ConversionWebhookClient clientFor(GroupVersionKind kind, JsonNode conversion) {
        var key = new Key(kind, conversion);
        ConversionWebhookClient known = previous.get(key);
        return current.computeIfAbsent(key, _ -> known == null ? make(kind, conversion) : known);
    }

    private ConversionWebhookClient make(GroupVersionKind kind, JsonNode conversion) {
        String name = kind.apiVersion() + ", Kind=" + kind.kind();
        return new ConversionWebhookClient(name, connections, conversion, random);
    }

    /// Evicts the clients that were not requested since the last call. Called after each catalog.
    void evictUnused() {
        previous = current;
        current = new HashMap<>();
    }
}
