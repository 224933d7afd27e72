package io.leme.controllers.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ControllerTest extends ClusterFixture {
    private static final String POD =
            "{metadata: {generateName: p, namespace: default},"
                    + " spec: {containers: [{name: c, image: i}]}}";

    private final List<String> synced = new CopyOnWriteArrayList<>();

    @Test
    void aSyncSeesWhatTheOneBeforeHasCreatedAndDeleted() {
        var stale = new AtomicInteger();
        run(context -> {
            Informer pods = context.informer(ApiKind.POD);
            Informer accounts = context.informer(ApiKind.SERVICE_ACCOUNT);
            ApiClient client =
                    context.client(User.authenticated("test", "", List.of(User.MASTERS)));
            var self = new AtomicReference<Controller>();
            self.set(
                    context.controller(
                            "toggle",
                            4,
                            key -> {
                                int expected = synced.size() % 2;
                                stale.addAndGet(pods.all().size() == expected ? 0 : 1);
                                stale.addAndGet(accounts.all().size() == expected ? 0 : 1);
                                if (expected == 0) {
                                    client.create(ApiKind.POD, yaml(POD));
                                    client.create(
                                            ApiKind.SERVICE_ACCOUNT,
                                            ApiKind.SERVICE_ACCOUNT.newObject("default", "a"));
                                } else {
                                    Stream.concat(pods.all().stream(), accounts.all().stream())
                                            .forEach(client::delete);
                                }
                                synced.add(key.name());
                                if (synced.size() < 200) {
                                    self.get().enqueue(key);
                                }
                            }));
            self.get().enqueue(new NamespacedName("", "key"));
        });

        assertThat(synced).hasSize(200);
        assertThat(stale).hasValue(0);
    }

    @Test
    void aWriteWhoseResponseIsLostIsInTheInformerAfterTheWait() throws InterruptedException {
        ControllerContext context = watchConfigMaps((_, _) -> {});
        ApiClient client = context.clientOf("root-ca-cert-publisher");
        ApiTransport untracked =
                shared.transports()
                        .open(User.authenticated("test", "", List.of(User.MASTERS)), "test");
        for (int i = 0; i < 50; i++) {
            ObjectNode map = ApiKind.CONFIG_MAP.newObject("default", "m" + i);
            intercept(request -> {
                intercept(_ -> {});
                untracked.send(request);
                throw ApiErrors.timeout("no response");
            });

            assertThatThrownBy(() -> client.create(ApiKind.CONFIG_MAP, map))
                    .hasMessageContaining("no response");
            context.awaitWrites();

            assertThat(context.informer(ApiKind.CONFIG_MAP).all()).hasSize(i + 1);
        }
    }

    @Test
    void aFailedSyncIsRetriedWithAGrowingPause() {
        watchConfigMaps((_, _) -> {
            throw ApiErrors.serviceUnavailable("down");
        });
        create(ApiKind.CONFIG_MAP, "metadata: {name: a}");
        assertThat(synced).hasSize(1);

        advance(Duration.ofMillis(5 + 10 + 19));
        assertThat(synced).hasSize(3);
        advance(Duration.ofMillis(1));
        assertThat(synced).hasSize(4);
    }

    @Test
    void ofSeveralTimersOfAKeyTheEarliestCounts() {
        watchConfigMaps((controller, key) -> {
            if (synced.size() == 1) {
                List.of(30, 10, 20)
                        .forEach(seconds -> controller.enqueueAt(key, START.plusSeconds(seconds)));
            }
        });
        create(ApiKind.CONFIG_MAP, "metadata: {name: a}");

        advanceSeconds(9);
        assertThat(synced).hasSize(1);
        advanceSeconds(1);
        assertThat(synced).hasSize(2);
        advanceSeconds(60);
        assertThat(synced).hasSize(2);
    }

    @Test
    void aStoppedComponentNeitherSyncsNorWrites() {
        ControllerContext context = watchConfigMaps((_, _) -> {});
        ApiClient client = context.clientOf("root-ca-cert-publisher");
        context.close();

        create(ApiKind.CONFIG_MAP, "metadata: {name: a}");

        assertThat(synced).isEmpty();
        assertThatThrownBy(() ->
                        client.create(
                                ApiKind.CONFIG_MAP, ApiKind.CONFIG_MAP.newObject("default", "b")))
                .hasMessage("the component has stopped");
    }

    @Test
    void aControllerHasOnlyThePermissionsOfItsRole() {
        ApiClient client = run(_ -> {}).clientOf("job-controller");

        assertThatThrownBy(() ->
                        client.create(ApiKind.SECRET, ApiKind.SECRET.newObject("default", "s")))
                .hasMessageContaining(
                        "system:serviceaccount:kube-system:job-controller\" cannot create");
    }

    @Test
    void anUpdateKeepsTheManagedFieldsOfOthers() {
        KubeObject map = create(ApiKind.CONFIG_MAP, "{metadata: {name: a}, data: {k: v}}");
        ApiClient client = run(_ -> {}).clientOf("root-ca-cert-publisher");

        client.update(map, changed -> changed.withObjectProperty("data").put("other", "w"));

        ObjectNode stored = admin.send(new ApiRequest.Get(ApiKind.CONFIG_MAP, map.key(), ""));
        assertThat(stored.findValuesAsText("manager"))
                .containsExactlyInAnyOrder("test", "kube-controller-manager");
    }

    @Test
    void repeatedEventsAreCountedAndAFloodIsCutOff() {
        KubeObject map = create(ApiKind.CONFIG_MAP, "metadata: {name: a}");
        ControllerContext context = run(_ -> {});
        EventRecorder events = context.events(context.clientOf("job-controller"), "test");

        IntStream.range(0, 40).forEach(_ -> events.warning(map, "Bad", "again"));
        settle();

        assertThat(events("a")).containsExactly("Bad: again");
        assertThat(list(ApiKind.EVENT).getFirst().tree().path("count").asInt()).isEqualTo(25);
    }

    @Test
    void eventsOfOneInstantGetDifferentNames() {
        KubeObject map = create(ApiKind.CONFIG_MAP, "metadata: {name: a}");
        ControllerContext context = run(_ -> {});
        ApiClient client = context.clientOf("job-controller");

        for (int source = 0; source < 150; source++) {
            context.events(client, "source-" + source).warning(map, "Bad", "at once");
        }
        settle();

        assertThat(list(ApiKind.EVENT)).hasSize(150);
    }

    @Test
    void theBackoffAfterManyConflictsBeginsWithItsShortestPause() {
        create(ApiKind.CONFIG_MAP, "metadata: {name: a}");
        watchConfigMaps((_, key) -> {
            throw ApiErrors.conflict(new GroupResource("", "configmaps"), key.name(), "stale");
        });
        int withoutPause = synced.size();

        advance(Duration.ofMillis(5));

        assertThat(synced).hasSize(withoutPause + 1);
    }

    private ControllerContext watchConfigMaps(BiConsumer<Controller, NamespacedName> sync) {
        return run(context -> {
            var self = new AtomicReference<Controller>();
            self.set(
                    context.controller(
                            "test",
                            2,
                            key -> {
                                synced.add(key.name());
                                sync.accept(self.get(), key);
                            }));
            self.get().watch(context.informer(ApiKind.CONFIG_MAP));
        });
    }
}
