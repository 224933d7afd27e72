package io.leme.bench.micro;

import io.leme.common.lifecycle.Closer;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.gateway.storage.format.StorageFormat;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.memory.MemoryBudget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The gateway's registry, storage format and watch cache, on [LatestValues] instead of a store.
final class GatewayParts {
    final KindSchemas schemas = new KindSchemas(ProtobufSchemas.load());
    final StorageFormat format =
            new StorageFormat(schemas, _ -> ValueTransformer.IDENTITY, StorageEncoding.JSON);
    final MemoryBudget memory = MemoryBudget.ofHeap(System::nanoTime);
    final ResourceCatalog catalog;

    /// By the names of their kinds.
    final Map<String, StoredType> types = new ConcurrentHashMap<>();

    private final Map<StoredType, LatestValues> keys = new ConcurrentHashMap<>();

    GatewayParts(Set<String> cachedKinds, Closer closer) throws InterruptedException {
        var caches =
                closer.add(
                        new CachedObjectStores(
                                this::store, CacheSettings.STANDARD, memory, System::nanoTime));
        var dependencies =
                new ResourceDependencies(
                        schemas,
                        new AdmissionChain(List.of()),
                        InstantSource.system(),
                        new Random(1));
        catalog =
                BuiltInKinds.catalog(
                        dependencies,
                        type -> {
                            types.put(type.kind().kind(), type);
                            return cachedKinds.contains(type.kind().kind())
                                    ? caches.open(type)
                                    : store(type);
                        });
        // LatestValues lists only before the first write.
        caches.awaitDelivered(1, Duration.ofSeconds(10));
        new SystemObjectsBootstrap(catalog).run();
    }

    private KeyObjectStore store(StoredType type) {
        return new KeyObjectStore(keys(type), type, format, System::nanoTime);
    }

    LatestValues keys(StoredType type) {
        return keys.computeIfAbsent(type, _ -> new LatestValues());
    }

    /// A request without credentials, and with one header.
    static Exchange exchange(
            String method, String path, Query query, String header, String value, byte[] body) {
        var headers = Map.of(header, List.of(value));
        return new Exchange(
                new Request(
                        method,
                        query.received().isEmpty() ? path : path + "?" + query.received(),
                        path,
                        query,
                        name -> headers.getOrDefault(name, List.of()),
                        headers::keySet,
                        new Credentials(List.of(), Optional.empty()),
                        "",
                        () -> body,
                        _ -> {},
                        _ -> {}));
    }
}
