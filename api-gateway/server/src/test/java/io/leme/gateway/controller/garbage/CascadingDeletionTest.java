package io.leme.gateway.controller.garbage;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.controller.FailingAdmissionFixture;
import io.leme.gateway.controller.garbage.GarbageCollectorClient.OwnerState;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class CascadingDeletionTest extends FailingAdmissionFixture {
    private static final String GONE =
            "{'apiVersion':'v1','kind':'Secret','name':'gone','uid':'gone'}";

    @Test
    void aCollectedObjectWithTheFinalizerOrphanLeavesItsDependents() {
        ApiObject leaf = map("leaf", "", reference(map("middle", "'orphan'", GONE)));

        try (var _ = start()) {
            eventually(() -> !left(configMaps).contains("middle"));
        }

        assertThat(owners(leaf)).isEmpty();
    }

    @Test
    void aCollectedObjectWithTheFinalizerForegroundDeletionWaitsForItsDependents() {
        ApiObject leaf =
                map("leaf", "'x.y/hold'", reference(map("middle", "'foregroundDeletion'", GONE)));

        try (var _ = start()) {
            eventually(() -> configMaps.get(leaf.name(), "").meta().isTerminating());
            assertThat(left(configMaps)).contains("middle");

            patch(leaf, PatchType.MERGE_PATCH, "{'metadata':{'finalizers':null}}");
            eventually(() -> left(configMaps).isEmpty());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    v1 | ConfigMap | owner | same | PRESENT
                    v1 | ConfigMap | owner | other | ABSENT
                    v1 | ConfigMap | other | same | ABSENT
                    v1 | configmap | other | same | ABSENT
                    v1 | Secret | owner | same | ABSENT
                    v1 | Node | owner | same | ABSENT
                    v2 | ConfigMap | other | other | UNKNOWN
                    a.example/v1 | ConfigMap | other | other | UNKNOWN
                    """)
    void anOwnerIsAbsentOnlyIfTheStoreSaysSo(
            String apiVersion, String kind, String name, String uid, OwnerState state) {
        String actual = map("owner", "", "").meta().uid();
        var owner =
                new OwnerGraphNode.Owner(
                        uid.equals("same") ? actual : uid, apiVersion, kind, name, false);
        var client = new GarbageCollectorClient(_ -> _ -> false);
        client.setCatalog(catalog);

        assertThat(
                        client.stateOf(
                                owner,
                                OwnerGraphNode.of(configMaps, map("leaf", "", "")),
                                Optional.of(configMaps)))
                .isEqualTo(state);
    }

    @Test
    void anUnreadableOwnerIsNotAbsent() {
        keys.put("/registry/secrets/default/gone", new byte[] {1}, 0);
        var leaf = OwnerGraphNode.of(configMaps, map("leaf", "", GONE));
        var client = new GarbageCollectorClient(_ -> _ -> false);
        client.setCatalog(catalog);

        assertThatThrownBy(() -> client.stateOf(leaf.owners().getFirst(), leaf, Optional.empty()))
                .isInstanceOf(ApiException.class);
    }

    @Test
    void theDependentsOfAWithdrawnKindGoIfTheirOwnerHasLeftTheStore() {
        ApiObject deleted = create(secrets, "{'kind':'Secret','metadata':{'name':'deleted'}}");
        map("garbage", "", reference(deleted));
        map(
                "kept",
                "",
                reference(create(secrets, "{'kind':'Secret','metadata':{'name':'stored'}}")));

        try (var collector = start()) {
            awaitInitialLists();
            collector.follow(
                    new ResourceCatalog(
                            catalog.all().stream().filter(each -> !each.equals(secrets)).toList()));
            map("unknown", "", GONE);
            delete(secrets, deleted, null);
            eventually(() -> !left(configMaps).contains("garbage"));
            awaitInitialLists();
        }

        assertThat(left(configMaps)).containsExactly("kept", "unknown");
    }

    @ParameterizedTest
    @EnumSource
    void dependentsThatHangHoldUpNoOther(PropagationPolicy policy) {
        ApiObject owner = map("owner", "", "");
        IntStream.range(0, 3).forEach(i -> map("hangs" + i, "", reference(owner)));
        map("last", "", reference(owner));
        var answer = new CompletableFuture<Boolean>();
        Set<String> seen = ConcurrentHashMap.newKeySet();
        admitWith(request -> {
            seen.add(request.name());
            if (request.name().startsWith("hangs")) {
                answer.join();
            }
        });
        delete(configMaps, owner, policy);

        try (var _ = start()) {
            eventually(() -> seen.size() >= 4);
            assertThat(seen).contains("last").doesNotContain("owner");
        } finally {
            answer.complete(true);
        }
    }

    @Test
    void anOwnerStaysUntilEachDependentIsReallyOrphaned() {
        ApiObject owner = map("owner", "", "");
        ApiObject leaf = map("leaf", "", reference(owner));
        var refusals = new AtomicInteger(3);
        admitWith(request -> {
            if (request.name().equals("leaf") && refusals.getAndDecrement() > 0) {
                throw ApiErrors.of(StatusReason.CONFLICT, "refused");
            }
        });
        delete(configMaps, owner, PropagationPolicy.ORPHAN);

        try (var _ = start()) {
            eventually(() -> !left(configMaps).contains("owner"));
        }

        assertThat(owners(leaf)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ORPHAN, other, true", "FOREGROUND, owner-1, true", "FOREGROUND, other, false"})
    void orphaningWaitsForAnyUnreadableValueAndTheForegroundForALikelyDependent(
            PropagationPolicy policy, String unreadable, boolean waits) {
        keys.put("/registry/secrets/default/" + unreadable, new byte[] {1}, 0);
        delete(configMaps, map("owner", "", ""), policy);
        var looks = new AtomicInteger();

        try (var _ =
                GarbageCollector.start(
                        catalog, _ -> looks.incrementAndGet() > 0, _ -> _ -> false)) {
            eventually(() -> looks.get() > 2 || left(configMaps).isEmpty());
        }

        assertThat(left(configMaps)).hasSize(waits ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"ORPHAN", "FOREGROUND"})
    void anOwnerWaitsForADependentThatNoCacheHasYet(PropagationPolicy policy) {
        ApiObject owner = map("owner", "", "");
        create(
                secrets,
                "{'metadata':{'name':'late','ownerReferences':[%s]}}".formatted(reference(owner)));
        var lagging = new LaggingResource(secrets, new AtomicInteger());

        try (var _ =
                GarbageCollector.start(
                        new ResourceCatalog(List.of(configMaps, lagging)),
                        _ -> false,
                        _ -> _ -> false)) {
            delete(configMaps, owner, policy);
            eventually(() -> lagging.consistentLists().get() > 2 || left(configMaps).isEmpty());
        }

        assertThat(left(configMaps)).containsExactly("owner");
    }

    /// Only its consistent lists have any object.
    private record LaggingResource(Resource real, AtomicInteger consistentLists)
            implements Resource {
        @Override
        public ResourceDefinition definition() {
            return real.definition();
        }

        @Override
        public ObjectWatch watchStored(String namespace, ListOptions options) {
            return real.watchStored("empty", options);
        }

        @Override
        public ObjectStore stored() {
            return (ObjectStore)
                    java.lang.reflect.Proxy.newProxyInstance(
                            getClass().getClassLoader(),
                            new Class<?>[] {ObjectStore.class},
                            (_, method, arguments) ->
                                    switch (method.getName()) {
                                        case "mayHave" -> false;
                                        case "list" ->
                                                real.stored()
                                                        .list(
                                                                ((ListQuery) arguments[0])
                                                                        .withSelection(
                                                                                SelectionPredicate
                                                                                        .NOTHING));
                                        default -> {
                                            consistentLists.incrementAndGet();
                                            yield method.invoke(real.stored(), arguments);
                                        }
                                    });
        }
    }

    @Test
    void aKindThatCannotBeListedHoldsUpNoDeletionInTheBackground() {
        map("garbage", "", GONE);
        ResourceDefinition definition = leases.definition();
        Resource unreachable = () -> definition;
        var partial = new ResourceCatalog(List.of(configMaps, secrets, unreachable));

        try (var _ = GarbageCollector.start(partial, _ -> false, _ -> _ -> false)) {
            eventually(() -> left(configMaps).isEmpty());
        }
    }

    @Test
    void aServiceIsCollectedAlthoughItsAddressHasItsUid() {
        Resource services = resource("", "services");
        ApiObject owner = map("owner", "", "");
        ApiObject web =
                create(
                        services,
                        ("{'metadata':{'name':'web','ownerReferences':[%s]},"
                                        + "'spec':{'ports':[{'port':80}]}}")
                                .formatted(reference(owner)));
        String address = web.tree().at("/spec/clusterIP").asText();
        assertThat(
                        resource("networking.k8s.io", "ipaddresses")
                                .get(name("", address), "")
                                .meta()
                                .uid())
                .isEqualTo(web.meta().uid());

        try (var collector =
                GarbageCollector.start(
                        new ResourceCatalog(List.of(configMaps, services)),
                        _ -> false,
                        _ -> _ -> false)) {
            awaitInitialLists();
            collector.follow(catalog);
            awaitInitialLists();
            delete(configMaps, owner, null);
            eventually(() -> !left(services).contains("web"));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    x.y/hold | | x.y/hold orphan
                    foregroundDeletion | | foregroundDeletion
                    foregroundDeletion | ORPHAN | orphan
                    orphan | FOREGROUND | foregroundDeletion
                    """)
    void theRequestOverridesAFinalizerAndThatTheDefaultOfAJob(
            String before, @Nullable PropagationPolicy policy, String after) {
        Resource jobs = resource("batch", "jobs");
        ApiObject job =
                create(
                        jobs,
                        """
                        {'metadata':{'name':'j','finalizers':['%s']},'spec':{'template':{'spec':
                         {'restartPolicy':'Never','containers':[{'name':'c','image':'i'}]}}}}
                        """
                                .formatted(before));

        delete(jobs, job, policy);

        assertThat(String.join(" ", jobs.get(job.name(), "").meta().finalizers())).isEqualTo(after);
    }

    @ParameterizedTest
    @EnumSource
    void anEventNeverWaitsForTheCollector(PropagationPolicy policy) {
        delete(
                events,
                create(
                        events,
                        "{'metadata':{'name':'e'},'involvedObject':{'namespace':'default'}}"),
                policy);

        assertThat(left(events)).isEmpty();
    }

    private GarbageCollector start() {
        return GarbageCollector.start(admitted, _ -> false, _ -> _ -> false);
    }

    /// No owner is released before them.
    private void awaitInitialLists() {
        delete(configMaps, map("probe", "", ""), PropagationPolicy.FOREGROUND);
        eventually(() -> !left(configMaps).contains("probe"));
    }

    private ApiObject map(String name, String finalizers, String owners) {
        return create(
                configMaps,
                "{'metadata':{'name':'%s','finalizers':[%s],'ownerReferences':[%s]}}"
                        .formatted(name, finalizers, owners));
    }

    private static String reference(ApiObject owner) {
        return "{'apiVersion':'v1','kind':'%s','name':'%s','uid':'%s','blockOwnerDeletion':true}"
                .formatted(
                        owner.tree().path("kind").asText("ConfigMap"),
                        owner.meta().name(),
                        owner.meta().uid());
    }

    private List<OwnerGraphNode.Owner> owners(ApiObject map) {
        return OwnerGraphNode.of(configMaps, configMaps.get(map.name(), "")).owners();
    }
}
