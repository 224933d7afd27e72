package io.leme.gateway.cache.objects;

import static io.leme.gateway.cache.objects.TestPods.SPEC_BYTES;
import static io.leme.gateway.storage.StorageSamples.selection;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ObjectSetTest {
    private final MemoryBudget budget = new MemoryBudget(1 << 30, System::nanoTime);
    private final ObjectSet pods = new ObjectSet(TestPods.TYPE, budget);
    private long revision;

    @Test
    void keepsOrderIndexAndCountUnderRandomChanges() throws IOException {
        var random = new Random(1);
        var model = new TreeMap<NamespacedName, ApiObject>();
        for (int i = 0; i < 600; i++) {
            String namespace = List.of("a", "a-b", "a0").get(random.nextInt(3));
            var name = new NamespacedName(namespace, "p-" + random.nextInt(30));
            String node = "n" + random.nextInt(3);
            ObjectSnapshot before = pods.all();
            List<ApiObject> were = List.copyOf(model.values());
            if (random.nextInt(3) == 0) {
                pods.remove(name);
                model.remove(name);
            } else {
                model.put(name, put(pods, TestPods.pod(name, random.nextInt(4), node)));
            }
            assertThat(before.scope(SelectionPredicate.EVERYTHING, "")).isEqualTo(were);
            for (String fields : List.of("", "spec.nodeName=" + node, "metadata.name=p-1")) {
                SelectionPredicate selection = selection(namespace, "", fields);
                assertThat(pods.candidates(selection).scope(selection, ""))
                        .isEqualTo(
                                model.values().stream()
                                        .filter(each ->
                                                selection.matches(each, TestPods.TYPE.fields()))
                                        .toList());
            }
        }
        model.keySet().forEach(pods::remove);
        assertThat(budget.residentBytes()).isZero();
    }

    @Test
    void thePodsOfAnOwnerShareWhatTheyGetLaterToo() throws IOException {
        for (int i = 0; i < 200; i++) {
            ObjectNode pod = TestPods.pod(new NamespacedName("a", "p-" + i), i % 2, "n" + i);
            put(pods, pod);
            pod.withObjectProperty("status").put("text", TestPods.noise(-1, SPEC_BYTES / 4));
            put(pods, pod);
        }

        assertThat(pods.bytes() - 200 * ObjectSet.OBJECT_BYTES).isLessThan(200 * SPEC_BYTES / 12);
    }

    @Test
    void aCompactTextIsTheSameAtAnyVersion() throws IOException {
        var texts = new SharedTexts();
        texts.add(object(TestPods.pod(new NamespacedName("a", "one"), 1, "n1")), null);
        ObjectNode pod = TestPods.pod(new NamespacedName("a", "two"), 1, "n2");
        ApiObject object = object(pod);
        byte[] whole = object.json();

        DeltaText text = Objects.requireNonNull(texts.add(object, null));

        assertThat(text.ownBytes()).isLessThan(100);
        assertThat(text.read()).isEqualTo(whole);
        assertThat(object.label("app")).isEqualTo("a1");
        ApiObject later = object.at(1000);
        assertThat(later.meta().resourceVersion()).isEqualTo("1000");
        assertThat(later.jsonLength()).isEqualTo(later.json().length);
        assertThat(later.heldBytes()).isLessThan(later.jsonLength());
    }

    @Test
    void nothingIsSharedAmongNamespacesOrSecrets() throws IOException {
        var secrets = new ObjectSet(TestPods.type("", "secrets"), budget);
        for (int i = 0; i < 5; i++) {
            put(pods, TestPods.pod(new NamespacedName("n" + i, "p"), 1, ""));
            put(secrets, TestPods.pod(new NamespacedName("a", "s-" + i), 1, ""));
        }

        assertThat(pods.bytes()).isGreaterThan(5 * SPEC_BYTES);
        assertThat(secrets.bytes()).isGreaterThan(5 * SPEC_BYTES);
    }

    @Test
    void rolesStayWhole() throws IOException {
        var roles = new ObjectSet(TestPods.type("rbac.authorization.k8s.io", "roles"), budget);
        for (int i = 0; i < 5; i++) {
            put(roles, TestPods.pod(new NamespacedName("a", "r-" + i), 1, ""));
        }

        assertThat(roles.bytes()).isGreaterThan(5 * SPEC_BYTES);
    }

    private ApiObject put(ObjectSet set, ObjectNode pod) throws IOException {
        ApiObject object = object(pod);
        set.put(object);
        return object;
    }

    private ApiObject object(ObjectNode pod) throws IOException {
        return ApiObject.stored(
                NamespacedName.of(ObjectMeta.of(pod)), JsonText.compact(pod), ++revision);
    }
}
