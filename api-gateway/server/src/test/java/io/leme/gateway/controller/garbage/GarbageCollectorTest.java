package io.leme.gateway.controller.garbage;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.registry.generic.StoredResource;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GarbageCollectorTest {
    private static final GroupVersionResource CONFIG_MAPS = core("configmaps");
    private static final GroupVersionResource SECRETS = core("secrets");
    private static final GroupVersionResource VOLUMES = core("persistentvolumes");
    private static final String GONE = "11111111-2222-3333-4444-555555555555";

    private volatile Runnable beforeDeletion = () -> {};
    private final HeapKeySpace keys = new HeapKeySpace();
    private final ResourceCatalog catalog =
            EngineFixture.builtInCatalog(
                    keys::objectStore, Instant.parse("2026-11-23T00:00:00Z"), new DeletionHook());

    @Test
    void aKindThatCannotBeConvertedHoldsNothingElseUp() {
        new SystemObjectsBootstrap(catalog).run();
        create(SECRETS, "Secret", "unreadable", "");
        create(CONFIG_MAPS, "ConfigMap", "kept", "");
        create(CONFIG_MAPS, "ConfigMap", "garbage", GONE);

        create(CONFIG_MAPS, "ConfigMap", "orphaning", "");
        delete("orphaning", PropagationPolicy.ORPHAN);

        try (GarbageCollector _ =
                GarbageCollector.start(withDeadWebhook(), _ -> false, _ -> _ -> false)) {
            eventually(() -> names(CONFIG_MAPS).equals(List.of("kept")));
        }

        assertThat(names(CONFIG_MAPS)).contains("kept").doesNotContain("garbage");
        assertThat(names(SECRETS)).contains("unreadable");
    }

    @Test
    void aDependentThatWasOrphanedSinceItWasReadIsNotDeleted() {
        new SystemObjectsBootstrap(catalog).run();
        create(CONFIG_MAPS, "ConfigMap", "orphan", GONE);
        var maps = catalog.find(CONFIG_MAPS).orElseThrow();
        var stale = OwnerGraphNode.of(maps, maps.get(new NamespacedName("default", "orphan"), ""));
        var client = new GarbageCollectorClient(_ -> _ -> false);
        client.removeOwnerReference(stale, GONE);

        client.delete(stale, PropagationPolicy.BACKGROUND);

        assertThat(names(CONFIG_MAPS)).contains("orphan");
    }

    @Test
    void aDependentThatWasUnreadableIsOrphanedToo() {
        new SystemObjectsBootstrap(catalog).run();
        create(SECRETS, "Secret", "kept", create(CONFIG_MAPS, "ConfigMap", "owner", ""));
        KeySpace.Entry readable = keys.read("/registry/secrets/default/kept").entries().getFirst();
        keys.put(readable.key(), new byte[] {1}, readable.modRevision());
        long damaged = keys.revision();
        delete("owner", PropagationPolicy.ORPHAN);
        var asked = new AtomicInteger();
        Predicate<String> healsAtSecondLook =
                _ -> {
                    if (asked.incrementAndGet() == 2) {
                        keys.put(readable.key(), readable.value(), damaged);
                    }
                    return asked.get() < 2;
                };

        try (GarbageCollector _ =
                GarbageCollector.start(catalog, healsAtSecondLook, _ -> _ -> false)) {
            eventually(() -> !names(CONFIG_MAPS).contains("owner"));
        }

        ApiObject kept =
                catalog.find(SECRETS).orElseThrow().get(new NamespacedName("default", "kept"), "");
        assertThat(kept.meta().metadata().has("ownerReferences")).isFalse();
    }

    @Test
    void anUnreadableValueBlocksAnOrphaningOwnerWithoutAnyCache() {
        new SystemObjectsBootstrap(catalog).run();
        create(SECRETS, "Secret", "kept", create(CONFIG_MAPS, "ConfigMap", "owner", ""));
        KeySpace.Entry readable = keys.read("/registry/secrets/default/kept").entries().getFirst();
        keys.put(readable.key(), new byte[] {1}, readable.modRevision());
        delete("owner", PropagationPolicy.ORPHAN);
        var maps = catalog.find(CONFIG_MAPS).orElseThrow();
        var owner = OwnerGraphNode.of(maps, maps.get(new NamespacedName("default", "owner"), ""));
        var client = new GarbageCollectorClient(_ -> _ -> false);
        var _ = client.setCatalog(catalog);

        assertThat(client.isBlocked(owner)).isTrue();

        keys.deleteAll(readable.key());
        assertThat(client.isBlocked(owner)).isFalse();
    }

    @Test
    void nobodyIsOwnedFromAnotherNamespace() {
        new SystemObjectsBootstrap(catalog).run();
        String owner = create(CONFIG_MAPS, "ConfigMap", "owner", "");
        create(CONFIG_MAPS, "ConfigMap", "owned", owner);
        createIn("kube-public", CONFIG_MAPS, "ConfigMap", "abroad", owner);
        createIn("", VOLUMES, "PersistentVolume", "unknown", GONE);

        try (GarbageCollector _ = GarbageCollector.start(catalog, _ -> false, _ -> _ -> false)) {
            eventually(() -> !names(CONFIG_MAPS).contains("abroad"));
        }

        assertThat(names(CONFIG_MAPS)).contains("owner", "owned").doesNotContain("abroad");
        assertThat(names(VOLUMES)).containsExactly("unknown");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 6})
    void objectsThatOwnEachOtherAreDeletedInTheForeground(int length) {
        new SystemObjectsBootstrap(catalog).run();
        IntStream.range(0, length).forEach(i -> create(CONFIG_MAPS, "ConfigMap", "m" + i, ""));
        IntStream.range(0, length).forEach(i -> addBlockedOwner("m" + i, "m" + (i + 1) % length));

        try (GarbageCollector _ = GarbageCollector.start(catalog, _ -> false, _ -> _ -> false)) {
            delete("m0", PropagationPolicy.FOREGROUND);
            eventually(() -> names(CONFIG_MAPS).isEmpty());
        }
    }

    @Test
    void aDependentWithAnotherOwnerStaysAndHoldsNobodyUp() {
        new SystemObjectsBootstrap(catalog).run();
        List.of("goes", "shared", "stays")
                .forEach(name -> create(CONFIG_MAPS, "ConfigMap", name, ""));
        addBlockedOwner("shared", "goes");
        addBlockedOwner("shared", "stays");

        try (GarbageCollector _ = GarbageCollector.start(catalog, _ -> false, _ -> _ -> false)) {
            delete("goes", PropagationPolicy.FOREGROUND);
            eventually(() -> names(CONFIG_MAPS).equals(List.of("shared", "stays")));
        }
    }

    private void addBlockedOwner(String dependent, String owner) {
        Resource maps = catalog.find(CONFIG_MAPS).orElseThrow();
        String uid = maps.get(new NamespacedName("default", owner), "").meta().uid();
        var name = new NamespacedName("default", dependent);
        ObjectNode owned = maps.get(name, "").copy();
        owned.withArray("/metadata/ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "ConfigMap")
                .put("name", owner)
                .put("uid", uid)
                .put("blockOwnerDeletion", true);
        GatewayWrites.update(maps, name, "", owned);
    }

    private void delete(String name, PropagationPolicy policy) {
        Resource maps = catalog.find(CONFIG_MAPS).orElseThrow();
        GatewayWrites.delete(maps, new NamespacedName("default", name), policy);
    }

    /// Each further attempt would fail and be logged, thousands after a large deletion.
    @Test
    void aClosedCollectorLeavesTheRemainingGarbage() throws Exception {
        new SystemObjectsBootstrap(catalog).run();
        IntStream.range(0, 10).forEach(i -> create(SECRETS, "Secret", "s" + i, GONE));
        var collector = new CompletableFuture<GarbageCollector>();
        var worker = new CompletableFuture<Thread>();
        List<Thread> attempts = new CopyOnWriteArrayList<>();
        beforeDeletion =
                () -> {
                    attempts.add(Thread.currentThread());
                    collector.join().close();
                    worker.complete(Thread.currentThread());
                };

        collector.complete(GarbageCollector.start(catalog, _ -> false, _ -> _ -> false));
        worker.get().join();

        assertThat(attempts).as("at most one for each worker").doesNotHaveDuplicates();
    }

    private final class DeletionHook implements AdmissionPlugin {
        @Override
        public void validate(AdmissionRequest request) {
            if (request.operation() == AdmissionRequest.Operation.DELETE) {
                beforeDeletion.run();
            }
        }
    }

    /// The same kinds, but whatever converts secrets does not answer.
    private ResourceCatalog withDeadWebhook() {
        StoredResource secrets = (StoredResource) catalog.find(SECRETS).orElseThrow();
        Resource dead = secrets.as(secrets.definition(), new DeadWebhook());
        return new ResourceCatalog(
                catalog.all().stream()
                        .map(each -> each.definition().resource().equals(SECRETS) ? dead : each)
                        .toList());
    }

    private static final class DeadWebhook implements VersionConversion {
        @Override
        public ApiObject toServed(ApiObject stored) {
            throw ApiErrors.internal("the webhook does not answer");
        }

        @Override
        public ObjectWatch toServed(ObjectWatch stored) {
            return new ConvertedWatch(stored, this);
        }
    }

    private List<String> names(GroupVersionResource resource) {
        return catalog.find(resource).orElseThrow().list("", ListOptions.ALL).items().stream()
                .map(each -> each.meta().name())
                .toList();
    }

    /// @param owner uid of its owner, a config map; empty for none
    /// @return its uid
    private String create(GroupVersionResource resource, String kind, String name, String owner) {
        return createIn("default", resource, kind, name, owner);
    }

    private String createIn(
            String namespace,
            GroupVersionResource resource,
            String kind,
            String name,
            String owner) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", kind).put("apiVersion", "v1");
        ObjectNode metadata = object.putObject("metadata").put("name", name);
        if (!owner.isEmpty()) {
            metadata.putArray("ownerReferences")
                    .addObject()
                    .put("apiVersion", "v1")
                    .put("kind", "ConfigMap")
                    .put("name", "owner")
                    .put("uid", owner);
        }
        if (resource.equals(VOLUMES)) {
            ObjectNode spec = object.putObject("spec");
            spec.putObject("capacity").put("storage", "1Gi");
            spec.putArray("accessModes").add("ReadWriteOnce");
            spec.putObject("hostPath").put("path", "/x");
        }
        return catalog.find(resource)
                .orElseThrow()
                .create(RequestContext.GATEWAY, namespace, object, WriteOptions.DEFAULT)
                .meta()
                .uid();
    }

    private static GroupVersionResource core(String plural) {
        return new GroupVersionResource("", "v1", plural);
    }
}
