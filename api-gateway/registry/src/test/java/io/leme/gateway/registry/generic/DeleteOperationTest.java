package io.leme.gateway.registry.generic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.PropagationPolicy;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

class DeleteOperationTest extends EngineFixture {
    @ParameterizedTest
    @CsvSource({
        "FOREGROUND, '', foregroundDeletion",
        "FOREGROUND, orphan, foregroundDeletion",
        "ORPHAN, '', orphan",
        "ORPHAN, foregroundDeletion, orphan",
        "FOREGROUND, x.io/y, x.io/y foregroundDeletion",
        "BACKGROUND, x.io/y, x.io/y",
        "BACKGROUND, orphan x.io/y, x.io/y",
        ", orphan, orphan",
        ", foregroundDeletion, foregroundDeletion"
    })
    void thePropagationPolicyBecomesAFinalizer(
            PropagationPolicy policy, String before, String after) {
        String finalizers = before.isEmpty() ? "" : "'" + before.replace(" ", "','") + "'";
        ApiObject made =
                create(configMaps, "{'metadata':{'name':'a','finalizers':[" + finalizers + "]}}");

        delete(configMaps, made, options(policy));

        ApiObject left = configMaps.get(made.name(), "");
        assertThat(left.meta().isTerminating()).isTrue();
        assertThat(left.meta().finalizers()).containsExactly(after.split(" "));
    }

    @ParameterizedTest
    @NullSource
    @EnumSource(names = "BACKGROUND")
    void otherwiseTheObjectGoesAtOnce(PropagationPolicy policy) {
        ApiObject made = create(configMaps, "{'metadata':{'name':'a'}}");

        assertThat(delete(configMaps, made, options(policy)))
                .isInstanceOf(DeleteOutcome.Gone.class);

        assertThat(configMaps.list("default", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void theBeginOfADeletionIsMarkedOnceAndCountsAsAGeneration() {
        Resource budgets = resource("policy", "poddisruptionbudgets");
        ApiObject made =
                create(
                        budgets,
                        "{'metadata':{'name':'b','finalizers':['x.io/y']},'spec':{'selector':{}}}");

        delete(budgets, made, ApiDeleteOptions.DEFAULT);
        ApiObject marked = budgets.get(made.name(), "");
        delete(budgets, made, ApiDeleteOptions.DEFAULT);

        assertThat(marked.tree().at("/metadata/deletionTimestamp").asText())
                .isEqualTo("2026-11-23T01:02:03Z");
        assertThat(marked.tree().at("/metadata/deletionGracePeriodSeconds").asInt(-1)).isZero();
        assertThat(marked.meta().generation()).isEqualTo(2);
        assertThat(budgets.get(made.name(), "").resourceVersion())
                .isEqualTo(marked.resourceVersion());
    }

    @ParameterizedTest
    @CsvSource({
        "0, 40, 40, 01:02:43",
        "0, 90, 60, 01:03:03",
        "30, 40, 40, 01:02:43",
        "50, 40, 1, 01:02:53",
        "120, 59, 1, 01:04:03",
        "50, 0, 0, 01:02:53"
    })
    void aShorterGracePeriodDoesNotEndInThePast(int waited, long asked, int period, String end) {
        Resource pods = resource("", "pods");
        ApiObject pod =
                create(
                        pods,
                        "{'metadata':{'name':'a','finalizers':['x.io/y']},'spec':{'nodeName':'n',"
                                + "'terminationGracePeriodSeconds':60,"
                                + "'containers':[{'name':'c','image':'i'}]}}");
        delete(pods, pod, ApiDeleteOptions.DEFAULT);
        advance(Duration.ofSeconds(waited));

        delete(
                pods,
                pod,
                new ApiDeleteOptions(false, "", "", Optional.of(asked), Optional.empty()));

        var metadata = pods.get(pod.name(), "").meta().metadata();
        assertThat(metadata.path("deletionGracePeriodSeconds").asInt(-1)).isEqualTo(period);
        assertThat(metadata.path("deletionTimestamp").asText()).endsWith("T" + end + "Z");
    }

    @Test
    void anObjectThatChangedIsNotDeletedUnderItsOldVersion() {
        ApiObject first = create(configMaps, "{'metadata':{'name':'a'}}");
        ApiObject second = patch(first, PatchType.MERGE_PATCH, "{'data':{'k':'v'}}");

        assertRefused(
                409,
                "Operation cannot be fulfilled on ConfigMap \"a\": the ResourceVersion in the"
                        + " precondition (%d) does not match the ResourceVersion in record (%d)."
                                .formatted(first.resourceVersion(), second.resourceVersion())
                        + " The object might have been modified",
                () ->
                        delete(
                                configMaps,
                                first,
                                ApiDeleteOptions.DEFAULT.at(first.resourceVersion())));
        assertThat(delete(configMaps, first, ApiDeleteOptions.DEFAULT.at(second.resourceVersion())))
                .isInstanceOf(DeleteOutcome.Gone.class);
    }

    @Test
    void aDryRunTellsWhatWouldHappenAndDeletesNothing() {
        ApiObject free = create(configMaps, "{'metadata':{'name':'a'}}");
        ApiObject held = create(configMaps, "{'metadata':{'name':'b','finalizers':['x.io/y']}}");
        ApiDeleteOptions dry = ApiDeleteOptions.DEFAULT.withDryRun();
        long revision = keys.revision();

        assertThat(delete(configMaps, free, dry)).isInstanceOf(DeleteOutcome.Gone.class);
        assertThat(delete(configMaps, held, dry))
                .isInstanceOfSatisfying(
                        DeleteOutcome.LastState.class,
                        state -> assertThat(state.object().meta().isTerminating()).isTrue());
        assertThatThrownBy(
                        () -> configMaps.delete(RequestContext.GATEWAY, name("default", "no"), dry))
                .isInstanceOf(ApiException.class)
                .hasMessage("configmaps \"no\" not found");

        assertThat(keys.revision()).isEqualTo(revision);
        assertThat(configMaps.get(held.name(), "").meta().isTerminating()).isFalse();
    }

    @Test
    void someKindsAnswerWithTheDeletedObject() {
        Resource accounts = resource("", "serviceaccounts");
        ApiObject made = create(accounts, "{'metadata':{'name':'a'}}");

        assertThat(delete(accounts, made, ApiDeleteOptions.DEFAULT))
                .isInstanceOfSatisfying(
                        DeleteOutcome.LastState.class,
                        state ->
                                assertThat(state.object().meta().uid())
                                        .isEqualTo(made.meta().uid()));
        assertRefused(404, "serviceaccounts \"a\" not found", () -> accounts.get(made.name(), ""));
    }

    @Test
    void aCollectionIsDeletedInOneNamespaceAndAsADryRunNotAtAll() {
        createIn(namespaces, "", "{'metadata':{'name':'other'}}");
        create(configMaps, "{'metadata':{'name':'a'}}");
        createIn(configMaps, "other", "{'metadata':{'name':'b'}}");

        var would = deleteCollection(ApiDeleteOptions.DEFAULT.withDryRun());
        assertThat(names(would)).containsExactly("a");
        assertThat(configMaps.list("", ListOptions.ALL).items()).hasSize(2);

        deleteCollection(ApiDeleteOptions.DEFAULT);
        assertThat(names(configMaps.list("", ListOptions.ALL))).containsExactly("b");
    }

    @Test
    void aLimitedDeleteOfACollectionTakesTheFirstObjects() {
        for (String name : new String[] {"a", "b", "c"}) {
            create(configMaps, "{'metadata':{'name':'" + name + "'}}");
        }

        configMaps.deleteCollection(
                RequestContext.GATEWAY,
                "default",
                ListOptions.forList(parameters(Map.of("limit", "2"))),
                ApiDeleteOptions.DEFAULT);

        assertThat(names(configMaps.list("default", ListOptions.ALL))).containsExactly("c");
    }

    @Test
    void aCollectionMayBeLargerThanTheMemoryOfARequest() {
        String data = "'data':{'k':'" + "x".repeat(500_000) + "'}";
        for (int i = 0; i < 100; i++) {
            create(configMaps, "{'metadata':{'name':'m" + i + "'}," + data + "}");
        }

        try (Reservation request =
                new MemoryBudget(100 << 20, System::nanoTime).requests().open(() -> {})) {
            ResourceList deleted =
                    RequestMemory.with(request, () -> deleteCollection(ApiDeleteOptions.DEFAULT));

            assertThat(deleted.all()).hasSize(100);
        }
        assertThat(configMaps.list("default", ListOptions.ALL).items()).isEmpty();
    }

    private ResourceList deleteCollection(ApiDeleteOptions options) {
        return configMaps.deleteCollection(
                RequestContext.GATEWAY, "default", ListOptions.ALL, options);
    }

    private static DeleteOutcome delete(
            Resource resource, ApiObject object, ApiDeleteOptions options) {
        return resource.delete(RequestContext.GATEWAY, object.name(), options);
    }

    private static ApiDeleteOptions options(PropagationPolicy policy) {
        return new ApiDeleteOptions(false, "", "", Optional.empty(), Optional.ofNullable(policy));
    }
}
