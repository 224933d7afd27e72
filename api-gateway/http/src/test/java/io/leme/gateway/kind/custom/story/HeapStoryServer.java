package io.leme.gateway.kind.custom.story;

import static io.leme.fixtures.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.cache.CacheSettings;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.config.Activity;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.InProcessApi;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.kind.custom.CustomResourceDefinitionController;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The gateway below its socket, with its caches, on a store in the heap.
final class HeapStoryServer implements StoryServer, ServiceResolver {
    private final AtomicLong nanos = new AtomicLong();
    private final HeapKeySpace keys = new HeapKeySpace();
    private final ObjectStores stores = type -> new KeyObjectStore(keys, type, System::nanoTime);
    private final MemoryBudget budget = new MemoryBudget(1 << 30, nanos::get);
    private final CachedObjectStores caches =
            new CachedObjectStores(stores, CacheSettings.STANDARD, budget, nanos::get);
    private final Queue<ResourceCatalog> outdated = new ConcurrentLinkedQueue<>();
    private final CustomResourceDefinitionController controller;
    private final InProcessApi api;
    private final AtomicReference<ResourceCatalog> catalog;

    /// The number of objects that the webhook was sent.
    final AtomicInteger conversions = new AtomicInteger();

    HeapStoryServer(Path folder) throws IOException {
        var schemas = new KindSchemas(SharedSchemas.BUILT_IN);
        var parts =
                new ResourceDependencies(
                        schemas,
                        new AdmissionChain(List.of()),
                        InstantSource.fixed(EngineFixture.NOW),
                        new Random(7));
        catalog = new AtomicReference<>(BuiltInKinds.catalog(parts, stores));
        new SystemObjectsBootstrap(catalog.get()).run();
        controller =
                CustomResourceDefinitionController.start(
                        catalog.get(), parts, caches, this, catalog::set, Activity.STANDARD);
        api =
                new InProcessApi(
                        folder,
                        schemas,
                        () -> Objects.requireNonNullElseGet(outdated.poll(), catalog::get));
    }

    ResourceCatalog catalog() {
        return catalog.get();
    }

    /// Lets the next request see an earlier catalog, also when it looks again.
    void lagAt(ResourceCatalog earlier) {
        outdated.addAll(List.of(earlier, earlier, earlier));
    }

    /// The memory of the caches after another sweep.
    long cacheBytes() {
        caches.sweep();
        return budget.residentBytes() + caches.historyBytes();
    }

    /// Creates a key as another server would.
    void store(String key, String json) {
        keys.put(key, json.replace('\'', '"').getBytes(UTF_8), 0);
    }

    int storeWatches() {
        return keys.openFeeds();
    }

    Resource resource(GroupVersionResource name) {
        return catalog.get().find(name).orElseThrow();
    }

    @Override
    public Supplier<Answer> open(String method, String target, String type, String body) {
        Reply reply = api.send(method, target, StoryServer.headers(method, type), body, "admin");
        List<String> warnings =
                reply.fields().stream()
                        .filter(each -> each.name().equalsIgnoreCase("warning"))
                        .map(HttpField::value)
                        .toList();
        return () ->
                new Answer(
                        reply.code(),
                        warnings,
                        switch (reply) {
                            case Reply.Full full -> new String(full.body(), UTF_8);
                            case Reply.Chunked chunked -> read(chunked.source());
                            case Reply.Stream stream -> read(stream.source());
                            case Reply.Upgrade _ -> throw new AssertionError(target);
                        });
    }

    private static String read(Reply.Source source) {
        List<String> texts = new ArrayList<>();
        try {
            source.writeTo(messages -> texts.addAll(messages.stream().map(Message::text).toList()));
        } catch (InterruptedException stopped) {
            throw new AssertionError("the response has not ended", stopped);
        } finally {
            source.stop();
        }
        return String.join("", texts);
    }

    @Override
    public JsonNode webhook() {
        return StoryServer.json("{'service':{'namespace':'default','name':'hook'}}");
    }

    @Override
    public InetSocketAddress resolve(ServiceReference service) throws IOException {
        throw new IOException("the webhook has no address");
    }

    @Override
    public ServiceBackend backend(ServiceReference service) {
        return new ServiceBackend.SimulatedPod(
                new NamespacedName("default", "hook"),
                false,
                call -> {
                    conversions.addAndGet(call.review().at("/request/objects").size());
                    return RenamingWebhook.answer(call.review());
                },
                _ -> {});
    }

    /// Also lets the second pass after which the watches of a replaced definition end.
    @Override
    public void await(BooleanSupplier condition) {
        eventually(condition);
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    }

    @Override
    public void close() {
        controller.close();
        caches.close();
        api.close();
    }
}
