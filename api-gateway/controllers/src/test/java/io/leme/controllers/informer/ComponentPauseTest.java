package io.leme.controllers.informer;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ComponentPauseTest extends ClusterFixture {
    private static final User ADMIN = User.authenticated("test", "", List.of(User.MASTERS));
    private static final Duration BOUND = Duration.ofMinutes(1);

    private final ComponentPause pause = shared.informers().pause();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    @Test
    void restoredObjectsAreSyncedAfterThePauseAndCauseNoEvents() throws InterruptedException {
        run(context -> {
            Informer maps = context.informer(ApiKind.CONFIG_MAP);
            EventRecorder events = context.events(context.client(ADMIN), "test");
            context.controller("test", 1, key -> calls.add("sync " + key.name())).watch(maps);
            context.listen(maps, change -> events.normal(change.object(), "Seen", "seen"));
            context.onRestored(maps, key -> calls.add("restored " + key.name()));
            context.onReset(() -> calls.add("reset"));
        });

        assertThat(pause.begin(BOUND)).isTrue();
        new ApiClient(shared.transports().open(ADMIN, "test"))
                .create(ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.newObject("default", "a"));
        eventually(() -> !calls.isEmpty());
        pause.end();
        settle();
        create(ApiKind.CONFIG_MAP, "metadata: {name: b}");

        assertThat(calls).containsExactly("restored a", "reset", "sync a", "sync b");
        assertThat(events("a")).isEmpty();
        assertThat(events("b")).hasSize(1);
    }

    @Test
    void aSyncThatDoesNotEndPreventsThePause() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var released = new CompletableFuture<Boolean>();
        run(context ->
                context.controller(
                                "test",
                                1,
                                _ -> {
                                    begun.countDown();
                                    released.join();
                                })
                        .watch(context.informer(ApiKind.CONFIG_MAP)));
        admin.create(ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.newObject("default", "a"));
        begun.await();

        assertThat(pause.begin(Duration.ZERO)).isFalse();

        released.complete(true);
        assertThat(names(ApiKind.CONFIG_MAP)).containsExactly("a");
    }
}
