package io.leme.gateway.kind.stored;

import static io.leme.fixtures.Eventually.eventually;
import static io.leme.gateway.kind.stored.StoreFixture.tree;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.ValueTransformer;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import io.leme.machinery.meta.status.StatusCause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UnreadableValuesTest {
    private static final String KEY = "/registry/secrets/default/bad";
    private static final NamespacedName BAD = new NamespacedName("default", "bad");
    private static final String HEAD =
            "{\"kind\":\"Secret\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"bad\"";

    private final Keys keys = new Keys();
    private final StoreFixture store = new StoreFixture(StorageEncoding.JSON, keys);
    private final Resource secrets = store.resource("secrets");

    /// Puts the number of its key in front of each value.
    private static final class Keys implements ValueTransformer {
        volatile byte newest = 1;
        volatile boolean down;

        @Override
        public byte[] toStorage(String key, byte[] plain) {
            return withKey(newest, plain);
        }

        @Override
        public Plain fromStorage(String key, byte[] stored) throws IOException {
            if (down) {
                throw ApiErrors.serviceUnavailable("the key service is down");
            }
            if (stored[0] > newest) {
                throw new IOException("no matching key");
            }
            return new Plain(Arrays.copyOfRange(stored, 1, stored.length), stored[0] < newest);
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void theErrorNamesTheKeyAndNothingOfTheValue() {
        for (String value :
                List.of(
                        "",
                        "hunter2",
                        "[]",
                        "{}",
                        "k8s\0hunter2",
                        HEAD,
                        HEAD + "},\"data\":{hunter2}}",
                        HEAD + "},\"data\":[\"hunter2\"]}",
                        HEAD + "},\"data\":{\"a\":\"hunter2!\"}}\n",
                        HEAD + "}}{}",
                        HEAD.replace("v1", "v9") + "}}",
                        HEAD.replace("Secret", "Pod") + "}}")) {
            put(1, value);

            assertThatThrownBy(() -> secrets.get(BAD, ""))
                    .as(value)
                    .hasMessageContaining("corrupt object, Code: 7, Key: " + KEY)
                    .hasMessageNotContaining("hunter2");
            assertListFails("default", Map.of());
        }
    }

    @Test
    void onlyRequestsThatMayNeedItFail() {
        create("good");
        put(1, "garbage");

        assertListFails("", Map.of());
        assertListFails("default", Map.of("labelSelector", "a=b"));
        assertListFails("default", Map.of("resourceVersion", "0"));
        assertListFails(
                "default",
                Map.of(
                        "resourceVersion",
                        Long.toString(store.keys.revision()),
                        "resourceVersionMatch",
                        "Exact"));
        assertThat(list("default", Map.of("fieldSelector", "metadata.name!=bad")))
                .containsExactly("good");
        assertThat(list("kube-system", Map.of())).isEmpty();
        assertThat(secrets.listReadable("", ListOptions.ALL).items()).hasSize(1);
        assertThatThrownBy(() -> secrets.get(BAD, "0")).hasMessageContaining(KEY);
        assertThatThrownBy(() -> store.patch(secrets, BAD, "", PatchType.MERGE_PATCH, "{}"))
                .hasMessageContaining(KEY);
        assertThatThrownBy(() -> GatewayWrites.delete(secrets, BAD)).hasMessageContaining(KEY);
        assertThatThrownBy(() -> secrets.watch("", options(Map.of("allowWatchBookmarks", "true"))))
                .hasMessageContaining(KEY);
    }

    @Test
    void aClientKeepsTheLastStateAndTheGatewayForgetsIt() throws InterruptedException {
        create("bad");
        byte[] readable = store.value(KEY);
        try (ObjectWatch client = secrets.watch("", ListOptions.ALL);
                ObjectWatch own = secrets.watchStored("", ListOptions.ALL)) {
            put(1, "garbage");
            create("good");
            store.put(KEY, readable);
            put(1, "garbage");
            secrets.deleteUnreadable(BAD, false);

            assertThat(events(client, 4))
                    .containsExactly("ADDED bad", "ADDED good", "MODIFIED bad", "DELETED bad");
            assertThat(events(own, 5))
                    .containsExactly(
                            "ADDED bad", "DELETED bad", "ADDED good", "ADDED bad", "DELETED bad");
            assertThat(list("", Map.of())).containsExactly("good");
        }
    }

    @Test
    void theUnsafeDeletionTakesUnreadableValuesOnly() {
        create("bad");
        assertThatThrownBy(() -> secrets.deleteUnreadable(BAD, false))
                .hasMessageContaining("the object is decodable from storage");

        put(1, "garbage");
        secrets.deleteUnreadable(BAD, true);
        assertListFails("", Map.of());

        secrets.deleteUnreadable(BAD, false);
        assertThatThrownBy(() -> secrets.deleteUnreadable(BAD, false))
                .hasMessageContaining("not found");
    }

    @Test
    void aValueHealsWhenItsKeyIsAdded() {
        put(2, HEAD + "}}");
        assertListFails("", Map.of());

        keys.newest = 2;
        store.caches.retryUnreadable();

        eventually(() -> store.caches.firstReadError("").isEmpty());
        assertThat(list("", Map.of())).containsExactly("bad");
    }

    @Test
    void aValueIsNotUnreadableWhileTheKeyServiceIsDown() {
        assertThat(list("", Map.of())).isEmpty();
        keys.down = true;
        create("bad");

        assertThatThrownBy(() -> secrets.deleteUnreadable(BAD, false))
                .hasMessage("the key service is down");
        assertThat(store.caches.firstReadError("")).isEmpty();
        keys.down = false;
        eventually(() -> list("", Map.of("resourceVersion", "0")).equals(List.of("bad")));
    }

    @Test
    void anUpdateWithoutChangeRewritesAValueOfAnOldKeyOnce() {
        create("bad");
        keys.newest = 2;

        long rewritten = store.replace(secrets, BAD).resourceVersion();

        assertThat(store.value(KEY)[0]).isEqualTo((byte) 2);
        assertThat(store.replace(secrets, BAD).resourceVersion()).isEqualTo(rewritten);
    }

    @Test
    void noWriteIsAdmittedWhileAPolicyIsUnreadable() {
        String policy = "/registry/validatingadmissionpolicies/p";
        var user = new RequestContext(User.serviceAccount("default", "a"), _ -> {});
        Runnable write = () -> secrets.create(user, "default", secret("a"), WriteOptions.DEFAULT);
        store.put(policy, new byte[] {1});
        eventually(() -> store.caches.firstReadError("admissionregistration.k8s.io").isPresent());

        assertThatThrownBy(write::run).hasMessageContaining(policy);

        store.resource("validatingadmissionpolicies")
                .deleteUnreadable(new NamespacedName("", "p"), false);
        eventually(() -> store.caches.firstReadError("admissionregistration.k8s.io").isEmpty());
        write.run();
    }

    private void create(String name) {
        GatewayWrites.create(secrets, "default", secret(name));
    }

    private static ObjectNode secret(String name) {
        return tree("{'kind':'Secret','apiVersion':'v1','metadata':{'name':'" + name + "'}}");
    }

    private void put(int key, String value) {
        store.put(KEY, withKey(key, value.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] withKey(int key, byte[] plain) {
        return ByteBuffer.allocate(1 + plain.length).put((byte) key).put(plain).array();
    }

    private void assertListFails(String namespace, Map<String, String> query) {
        ApiStatus failure = refusalOf(() -> list(namespace, query));
        assertThat(failure.reason()).isEqualTo("StorageReadError");
        assertThat(failure.details().causes()).map(StatusCause::field).containsExactly(KEY);
    }

    private List<String> list(String namespace, Map<String, String> query) {
        return secrets.list(namespace, options(query)).items().stream()
                .map(each -> each.name().name())
                .toList();
    }

    private static ListOptions options(Map<String, String> query) {
        return ListOptions.forList(name -> Optional.ofNullable(query.get(name)).stream().toList());
    }

    private static List<String> events(ObjectWatch watch, int count) throws InterruptedException {
        List<String> events = new ArrayList<>();
        while (events.size() < count) {
            var change = (WatchSignal.Changed) watch.next();
            events.add(change.type() + " " + change.object().name().name());
        }
        return events;
    }
}
