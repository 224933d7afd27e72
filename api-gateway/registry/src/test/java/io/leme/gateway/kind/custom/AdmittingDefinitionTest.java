package io.leme.gateway.kind.custom;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/// Creates that were admitted before their definition was deleted.
class AdmittingDefinitionTest extends CustomResourceDefinitionFixture {
    private static final int ROUNDS = 10;
    private static final String LATE = "{'metadata':{'name':'late'}}";
    private static final String GONE = "the server could not find the requested resource";

    @Test
    void aCreateThatWasAdmittedBeforeTheDeletionFailsAfterIt() {
        Gateway gateway = new Gateway(onCreateOfLate(this::deleteDefinitionAndWait));
        define();
        create(gateway.boats(), "{'metadata':{'name':'one'}}");

        assertRefused(404, GONE, () -> create(gateway.boats(), LATE));

        assertNothingComesBack();
    }

    @Test
    void anApplyThatWasAdmittedBeforeTheDeletionFailsAfterIt() {
        Gateway gateway = new Gateway(onCreateOfLate(this::deleteDefinitionAndWait));
        define();

        assertRefused(
                404,
                GONE,
                () ->
                        gateway.boats()
                                .apply(
                                        RequestContext.GATEWAY,
                                        name("default", "late"),
                                        "",
                                        tree(LATE),
                                        WriteOptions.DEFAULT));

        assertNothingComesBack();
    }

    @Test
    void aCreateThatWasAdmittedBeforeTheDeletionIsForbiddenDuringIt() {
        Gateway gateway = new Gateway(onCreateOfLate(this::deleteDefinition));
        define();
        createHeld(gateway.boats());

        assertRefused(
                403,
                "boats.a.example \"late\" is forbidden: create not allowed while custom resource"
                        + " definition is terminating",
                () -> create(gateway.boats(), LATE));
    }

    @Test
    void aCreateThatWasAdmittedBeforeAnotherChangeSucceeds() {
        Gateway gateway =
                new Gateway(
                        onCreateOfLate(() ->
                                change(
                                        definitions,
                                        DEFINITION,
                                        "",
                                        meta ->
                                                meta.writable()
                                                        .putObject("labels")
                                                        .put("a", "b"))));
        define();

        create(gateway.boats(), LATE);

        assertThat(names(gateway.boats().list("", ListOptions.ALL))).containsExactly("late");
    }

    @Test
    void aGatewayThatHasNotHeardOfTheDeletionCreatesNothing() {
        Gateway lagging = new Gateway(NO_ADMISSION);
        define();
        Resource known = lagging.boats();
        lagging.controller.close();
        var _ = new Gateway(NO_ADMISSION);

        deleteDefinitionAndWait();

        assertRefused(404, GONE, () -> create(known, LATE));
        define();
        assertRefused(404, GONE, () -> create(known, LATE));
    }

    @Test
    void noCreateOfAnyGatewayOutlivesTheDefinition() throws InterruptedException {
        AtomicBoolean stopped = new AtomicBoolean();
        AtomicInteger created = new AtomicInteger();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            Gateway gateway = new Gateway(NO_ADMISSION);
            writers.add(
                    Thread.ofPlatform()
                            .daemon()
                            .start(() -> {
                                while (!stopped.get()) {
                                    eventually(() -> stopped.get() || gateway.served().isPresent());
                                    createAnother(gateway, created);
                                }
                            }));
        }

        for (int round = 0; round < ROUNDS; round++) {
            int before = created.get();
            define();
            eventually(() -> created.get() > before + 1);
            deleteDefinitionAndWait();

            assertNothingComesBack();
        }
        stopped.set(true);
        for (Thread writer : writers) {
            writer.join();
        }
    }

    private void createAnother(Gateway gateway, AtomicInteger created) {
        try {
            gateway.served()
                    .ifPresent(boats -> {
                        create(boats, "{'metadata':{'generateName':'boat-'}}");
                        created.incrementAndGet();
                    });
        } catch (ApiException refused) {
            assertThat(refused.status().code()).isIn(403, 404);
        }
    }

    /// Does something between the admission of the object `late` and its write.
    private static AdmissionPlugin onCreateOfLate(Runnable action) {
        return validating(
                AdmissionRequest.Operation.CREATE,
                request -> {
                    if (request.name().equals("late")) {
                        action.run();
                    }
                });
    }
}
