package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The deletion of definitions, with the objects that they define.
class CustomResourceDefinitionFinalizerTest extends CustomResourceDefinitionFixture {
    @Test
    void aWebhookThatIsDownForManyObjectsHoldsUpNoOther() {
        Gateway gateway =
                new Gateway(
                        onDelete(request -> {
                            if (request.name().startsWith("guarded")) {
                                throw ApiErrors.internal("the webhook is down");
                            }
                        }));
        define();
        Resource boats = gateway.boats();
        for (int i = 0; i < 40; i++) {
            create(boats, "{'metadata':{'name':'guarded" + i + "'}}");
        }
        create(boats, "{'metadata':{'name':'last'}}");

        deleteDefinition();

        eventually(() -> terminating().contains("the webhook is down"));
        assertThat(names(boats.list("", ListOptions.ALL))).hasSize(40).doesNotContain("last");
    }

    @Test
    void aLateFinalizerLeavesANewDefinitionOfTheSameNameAlone() throws InterruptedException {
        Gateway gateway = new Gateway(NO_ADMISSION);
        define();
        createHeld(gateway.boats());
        deleteDefinition();
        ApiObject old = definitions.get(DEFINITION, "");
        ResourceList listed = gateway.boats().list("", ListOptions.ALL);
        release(gateway.boats());
        eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
        define();
        eventually(() -> canCreateHeld(gateway));
        Resource boats = gateway.boats();

        try (var late = new CustomResourceDefinitionFinalizer(definitions, _ -> boats, () -> NOW)) {
            late.finalizeDefinition(old);
        }
        new CustomResourceDeletion(boats, () -> false).run();
        assertThatThrownBy(new CustomResourceDeletion(listing(listed, boats), () -> true)::run)
                .hasMessageContaining("the UID in the precondition");

        assertThat(boats.get(HELD, "").meta().isTerminating()).isFalse();
        assertThat(definitions.get(DEFINITION, "").meta().isTerminating()).isFalse();
    }

    @Test
    void theDefinitionStaysForObjectsWithFinalizersAlsoWhenTheGatewayIsReplaced() {
        Gateway first = new Gateway(NO_ADMISSION);
        define();
        createHeld(first.boats());
        create(first.boats(), "{'metadata':{'name':'one'}}");
        deleteDefinition();
        eventually(() -> names(first.boats().list("", ListOptions.ALL)).equals(List.of("held")));
        assertThat(terminating()).startsWith("True InstanceDeletionInProgress");
        Resource boats = first.boats();
        first.controller.close();

        var _ = new Gateway(NO_ADMISSION);
        release(boats);

        eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
        assertThat(boats.list("", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void theConditionTellsHowFarTheDeletionIs() {
        var _ = new Gateway(NO_ADMISSION);
        define();
        change(definitions, DEFINITION, "", meta -> addFinalizer(meta, "x.y/keep"));

        assertThat(deleteDefinition())
                .isInstanceOfSatisfying(
                        DeleteOutcome.LastState.class,
                        deleted ->
                                assertThat(terminating(deleted.object()))
                                        .isEqualTo(
                                                "True InstanceDeletionPending:"
                                                        + " CustomResourceDefinition marked for"
                                                        + " deletion; CustomResource deletion will"
                                                        + " begin soon"));

        eventually(() ->
                terminating().equals("False InstanceDeletionCompleted: removed all instances"));
        assertThat(definitions.get(DEFINITION, "").meta().finalizers()).containsExactly("x.y/keep");

        var _ = deleteDefinition();
        assertThat(
                        definitions
                                .get(DEFINITION, "")
                                .meta()
                                .metadata()
                                .path("deletionGracePeriodSeconds")
                                .asText())
                .isEqualTo("0");
    }

    @Test
    void anObjectThatCantBeDeletedHoldsOnlyTheDefinition() {
        AtomicBoolean refuses = new AtomicBoolean(true);
        Gateway gateway =
                new Gateway(
                        onDelete(request -> {
                            if (request.name().equals("a") && refuses.get()) {
                                throw ApiErrors.forbidden(
                                        request.resource().groupResource(), "a", "not yet");
                            }
                        }));
        define();
        create(gateway.boats(), "{'metadata':{'name':'a'}}");
        create(gateway.boats(), "{'metadata':{'name':'b'}}");
        Resource boats = gateway.boats();
        deleteDefinition();

        eventually(() ->
                terminating()
                        .equals(
                                "True InstanceDeletionFailed: could not issue all deletes:"
                                        + " boats.a.example \"a\" is forbidden: not yet"));
        assertThat(names(boats.list("", ListOptions.ALL))).containsExactly("a");
        refuses.set(false);

        eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
        assertThat(boats.list("", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void theDeletionGoesOnAfterAFailureOfTheStore() throws InterruptedException {
        CountDownLatch failed = new CountDownLatch(1);
        Gateway gateway =
                new Gateway(
                        onDelete(request -> {
                            if (request.name().equals("b") && failed.getCount() > 0) {
                                keys.setUnreachable(true);
                                failed.countDown();
                            }
                        }));
        define();
        List.of("a", "b", "c")
                .forEach(name -> create(gateway.boats(), "{'metadata':{'name':'" + name + "'}}"));
        deleteDefinition();

        failed.await();
        keys.setUnreachable(false);

        eventually(() -> definitions.list("", ListOptions.ALL).items().isEmpty());
        assertNothingComesBack();
    }

    @Test
    void definitionsThatOverlapWithBuiltInResourcesTakeNothingAlong() {
        Gateway gateway = new Gateway(NO_ADMISSION);
        define("customresourcedefinitions", "apiextensions.k8s.io", "v2");
        define("ingresses", "networking.k8s.io", "v1");
        define();
        create(gateway.boats(), "{'metadata':{'name':'one'}}");

        for (String name :
                List.of(
                        "customresourcedefinitions.apiextensions.k8s.io",
                        "ingresses.networking.k8s.io")) {
            GatewayWrites.delete(definitions, name("", name));
        }

        eventually(() ->
                names(definitions.list("", ListOptions.ALL)).equals(List.of("boats.a.example")));
        assertThat(names(gateway.boats().list("", ListOptions.ALL))).containsExactly("one");
    }

    /// kube-apiserver adds the finalizer only when a definition is deleted.
    @Test
    void aDefinitionWithoutTheFinalizerIsDeletedWithItsObjectsToo() {
        Gateway gateway = new Gateway(NO_ADMISSION);
        define();
        create(gateway.boats(), "{'metadata':{'name':'one'}}");
        change(definitions, DEFINITION, "status", meta -> meta.setFinalizers(List.of()));
        assertThat(definitions.get(DEFINITION, "").meta().finalizers()).isEmpty();

        deleteDefinitionAndWait();

        assertNothingComesBack();
    }

    @Test
    void anUnreadableObjectHoldsUpItsDefinitionButNoOtherObject() {
        Gateway gateway = new Gateway(NO_ADMISSION);
        define();
        Resource boats = gateway.boats();
        create(boats, "{'metadata':{'name':'one'}}");
        keys.put("/registry/a.example/boats/default/damaged", new byte[] {1}, 0);

        deleteDefinition();

        eventually(() -> terminating().contains("default/damaged"));
        assertThat(boats.listReadable("", ListOptions.ALL).items()).isEmpty();
    }

    @Test
    void aDefinitionThatWasNeverEstablishedDeletesNothing() {
        Gateway gateway = new Gateway(NO_ADMISSION);
        define("barges", "a.example", "v1");
        eventually(() ->
                definitions
                        .get(name("", "barges.a.example"), "")
                        .tree()
                        .toString()
                        .contains("InitialNamesAccepted"));
        define();
        eventually(() -> DefinitionNames.isRefused(definitions.get(DEFINITION, "").tree()));
        change(definitions, DEFINITION, "", meta -> addFinalizer(meta, "x.y/keep"));

        deleteDefinition();

        eventually(() -> terminating().startsWith("False NeverEstablished"));
        assertThat(gateway.served()).isEmpty();
    }

    /// Returns false while the gateway still serves the former definition.
    private boolean canCreateHeld(Gateway gateway) {
        try {
            createHeld(gateway.boats());
            return true;
        } catch (ApiException former) {
            return false;
        }
    }

    private static void release(Resource boats) {
        change(boats, HELD, "", meta -> meta.setFinalizers(List.of()));
    }

    private static void addFinalizer(ObjectMeta meta, String finalizer) {
        List<String> finalizers = new ArrayList<>(meta.finalizers());
        finalizers.add(finalizer);
        meta.setFinalizers(finalizers);
    }

    private String terminating() {
        return terminating(definitions.get(DEFINITION, ""));
    }

    private static String terminating(ApiObject definition) {
        for (JsonNode each : definition.tree().at("/status/conditions")) {
            if (each.path("type").asText().equals("Terminating")) {
                return each.path("status").asText()
                        + " "
                        + each.path("reason").asText()
                        + ": "
                        + each.path("message").asText();
            }
        }
        return "";
    }

    /// The same objects, with a list that is out of date.
    private static Resource listing(ResourceList listed, Resource boats) {
        return new Resource() {
            @Override
            public ResourceDefinition definition() {
                return boats.definition();
            }

            @Override
            public ResourceList list(String namespace, ListOptions options) {
                return listed;
            }

            @Override
            public DeleteOutcome delete(
                    RequestContext context, NamespacedName name, ApiDeleteOptions options) {
                return boats.delete(context, name, options);
            }
        };
    }

    private static AdmissionPlugin onDelete(Consumer<AdmissionRequest> action) {
        return validating(AdmissionRequest.Operation.DELETE, action);
    }
}
