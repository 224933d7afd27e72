package io.leme.gateway.history.diff;

import static io.leme.gateway.history.diff.DiffSamples.POD;
import static io.leme.gateway.history.diff.DiffSamples.SECRET;
import static io.leme.gateway.history.diff.DiffSamples.WIDGET;
import static io.leme.gateway.history.diff.DiffSamples.lines;
import static io.leme.gateway.history.diff.DiffSamples.object;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UndoPlannerTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    # before | after | present | result | conflicts
                    a: 1, b: 1 | a: 2, b: 1 | a: 2, b: 2 | a: 1, b: 2 | ''
                    a: 1 | a: 2 | a: 3 | a: 1 | a: 2 -> 3
                    a: 1, b: 1 | a: 2, b: 2 | a: 1, b: 2 | a: 1, b: 1 | ''
                    a: 1 | a: 1, m: {p: 1} | a: 1, m: {p: 1, q: 1} | a: 1, m: {q: 1} | ''
                    a: 1 | a: 1, m: {p: 1} | a: 1, m: {p: 1} | a: 1 | ''
                    a: 1, m: {} | a: 1 | a: 2 | a: 2, m: {} | ''
                    l: [1] | l: [1, 2] | l: [1, 2, 3] | l: [1] | l: [1,2] -> [1,2,3]
                    a: 1 | a: 1, v: null | a: 2, v: null | a: 2 | ''
                    a: 1, status: 1 | a: 2, status: 2 | a: 2, status: 3 | a: 1, status: 3 | ''
                    """)
    void onlyTheFieldsOfTheChangeAreReverted(
            String before, String after, String present, String result, String conflicts) {
        UndoPlan plan = plan(WIDGET, stored(before), stored(after), stored(present));

        assertThat(patched(plan, stored(present))).isEqualTo(stored(result));
        assertThat(String.join("; ", lines(plan.conflicts()))).isEqualTo(conflicts);
    }

    /// Each letter is a container.
    @ParameterizedTest
    @CsvSource({
        "abc,ac,xacy,xabcy,0",
        "ab,b,bx,abx,0",
        "a,ab,abc,ac,0",
        "abc,cba,cbxa,abxc,0",
        "abc,bac,cab,abc,1"
    })
    void elementsReturnToTheirPlaces(
            String before, String after, String present, String result, int conflicts) {
        UndoPlan plan = plan(POD, pod(before), pod(after), pod(present));

        assertThat(patched(plan, pod(present))).isEqualTo(pod(result));
        assertThat(plan.conflicts()).hasSize(conflicts);
    }

    @Test
    void anyChangeThatIsTheLastOneIsUndoneExactly() {
        var random = new Random(1);
        for (int i = 0; i < 500; i++) {
            ObjectNode before = stored("a: 1").set("spec", randomValue(random, 3));
            ObjectNode after = stored("a: 2").set("spec", randomValue(random, 3));
            ObjectNode later = stored("a: 2").set("spec", randomValue(random, 3));

            UndoPlan plan = plan(WIDGET, before, after, after);

            assertThat(patched(plan, after)).as("after %s", after).isEqualTo(before);
            assertThat(plan.conflicts()).isEmpty();
            assertThat(patched(plan(WIDGET, before, after, later), later).path("a").asInt())
                    .isOne();
        }
    }

    @Test
    void aStructureThatWasAddedIsRemovedAsAWhole() {
        ObjectNode present = stored("spec: {securityContext: {runAsUser: 1, fsGroup: 2}}");

        UndoPlan plan =
                plan(
                        POD,
                        stored("spec: {}"),
                        stored("spec: {securityContext: {runAsUser: 1}}"),
                        present);

        assertThat(patched(plan, present)).isEqualTo(stored("spec: {}"));
        assertThat(plan.conflicts())
                .extracting(DifferingField::path)
                .containsExactly("spec.securityContext");
    }

    @Test
    void aPatchIsGuardedAndLeavesBookkeepingAlone() {
        String fields =
                "a: %1$s, metadata: {generation: %1$s, annotations:"
                        + " {deployment.kubernetes.io/revision: '%1$s'}}";
        ObjectNode after = stored(fields.formatted(2));

        UndoRequest request =
                plan(WIDGET, stored(fields.formatted(1)), after, after).request().orElseThrow();

        assertThat(request.path())
                .isEqualTo("/apis/example.com/v1/namespaces/shop/widgets/a%3Ab%20c");
        assertThat(request.body())
                .isEqualTo(object("a: 1, metadata: {uid: u1, resourceVersion: '7'}"));
    }

    @Test
    void theAnnotationOfALaterApplyIsKeptWithoutAConflict() {
        String fields =
                "a: %s, metadata: {annotations:"
                        + " {kubectl.kubernetes.io/last-applied-configuration: %s}}";
        ObjectNode before = stored(fields.formatted(1, "p"));
        ObjectNode after = stored(fields.formatted(2, "q"));
        ObjectNode later = stored(fields.formatted(2, "r"));

        assertThat(patched(plan(WIDGET, before, after, after), after)).isEqualTo(before);
        assertThat(patched(plan(WIDGET, before, after, later), later))
                .isEqualTo(stored(fields.formatted(1, "r")));
        assertThat(plan(WIDGET, before, after, later).conflicts()).isEmpty();
    }

    @Test
    void onlyTheRequestHasTheValuesOfASecret() {
        UndoPlan plan =
                plan(
                        SECRET,
                        stored("data: {k: hidden1}"),
                        stored("data: {k: hidden2}"),
                        stored("data: {k: hidden3}"));
        ObjectNode undo = object("");
        plan.writeTo(undo);

        assertThat(undo.remove("request").toString()).contains("hidden1");
        assertThat(undo.toString()).contains("data.k").doesNotContain("hidden");
    }

    @Test
    void aCreationIsUndoneByAGuardedDelete() {
        ObjectNode present =
                stored(
                        "a: 2, status: 1, metadata: {ownerReferences: [{kind: Job,"
                                + " name: j, controller: true}]}");

        UndoPlan plan = plan(WIDGET, null, stored("a: 1"), present);

        assertThat(plan.request().orElseThrow().method()).isEqualTo("DELETE");
        assertThat(plan.request().orElseThrow().body().path("preconditions"))
                .isEqualTo(object("uid: u1, resourceVersion: '7'"));
        assertThat(lines(plan.conflicts())).containsExactly("a: 1 -> 2");
        assertThat(plan.warnings()).singleElement().asString().startsWith("Job j controls");
    }

    @Test
    void serverSideApplyAndAJobThatRunsAgainAreWarnedOf() {
        ObjectNode applied =
                stored("a: 2, metadata: {managedFields: [{manager: flux, operation: Apply}]}");
        var job = new GroupVersionKind("batch", "v1", "Job");

        assertThat(plan(WIDGET, stored("a: 1"), applied, applied).warnings())
                .singleElement()
                .asString()
                .startsWith("flux uses server-side apply");
        assertThat(String.join("; ", plan(job, applied, null, null).warnings()))
                .contains("runs again", "flux uses");
    }

    @Test
    void aLaterObjectOfTheSameNameIsAnother() {
        ObjectNode other = stored("a: 2");
        other.withObjectProperty("metadata").put("uid", "u2");

        assertThat(plan(WIDGET, null, stored("a: 2"), other).request()).isEmpty();
        assertThat(plan(WIDGET, stored("a: 1"), null, other).request()).isEmpty();
        assertThat(plan(WIDGET, stored("a: 1"), stored("a: 2"), other).conflicts())
                .extracting(DifferingField::path)
                .containsExactly("metadata.uid");
    }

    @Test
    void whatCannotBeUndoneHasAReason() {
        ObjectNode terminating = stored("metadata: {deletionTimestamp: t}");

        assertThat(
                        List.of(
                                plan(
                                        WIDGET,
                                        stored("status: 1"),
                                        stored("status: 2"),
                                        stored("status: 2")),
                                plan(WIDGET, stored("a: 1"), stored("a: 2"), null),
                                plan(WIDGET, stored(""), terminating, terminating)))
                .allMatch(each -> each.request().isEmpty() && each.warnings().size() == 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    '' | Service | clusterIP: p, ports: [{nodePort: 2}] | ports: [{}]
                    '' | Service | clusterIP: None | clusterIP: None
                    '' | Service | healthCheckNodePort: 1 | healthCheckNodePort: 1
                    '' | Pod | nodeName: a, hostname: b | hostname: b
                    '' | Pod | priority: 1, overhead: {}, hostname: b | hostname: b
                    batch | Job | selector: {}, parallelism: 1 | parallelism: 1
                    batch|Job|selector: 1, manualSelector: true|selector: 1, manualSelector: true
                    """)
    void aDeletedObjectComesBackWithoutWhatWasAssigned(
            String group, String kind, String spec, String expected) {
        ObjectNode deleted =
                stored(
                        """
                        status: {}, spec: {%s},
                        metadata: {deletionTimestamp: t, finalizers: [orphan, own],
                        managedFields: [{fieldsV1: {'f:healthCheckNodePort': {}}}]}
                        """
                                .formatted(spec));

        UndoRequest request =
                plan(new GroupVersionKind(group, "v1", kind), deleted, null, null)
                        .request()
                        .orElseThrow();

        assertThat(request.method()).isEqualTo("POST");
        assertThat(request.body())
                .isEqualTo(
                        object(
                                ("spec: {%s}, metadata: {name: 'a:b c', namespace: shop,"
                                                + " finalizers: [own]}")
                                        .formatted(expected)));
    }

    @ParameterizedTest
    @CsvSource({"'',Service,clusterIP", "'',Pod,nodeName", "'',Node,podCIDR", "batch,Job,selector"})
    void aRecreatedObjectKeepsWhatWasAssignedToIt(String group, String kind, String field) {
        ObjectNode earlier = stored("spec: {%s: old, chosen: 1}".formatted(field));
        earlier.withObjectProperty("metadata").put("uid", "u0");
        ObjectNode present = stored("spec: {%s: new, chosen: 2}".formatted(field));

        UndoPlan plan = plan(new GroupVersionKind(group, "v1", kind), earlier, present, present);

        assertThat(patched(plan, present))
                .isEqualTo(stored("spec: {%s: new, chosen: 1}".formatted(field)));
    }

    private static UndoPlan plan(
            GroupVersionKind kind,
            @Nullable ObjectNode before,
            @Nullable ObjectNode after,
            @Nullable ObjectNode present) {
        var resource =
                new GroupVersionResource(
                        kind.group(), "v1", kind.kind().toLowerCase(Locale.ROOT) + "s");
        return new UndoPlanner(
                        DiffSamples.SCHEMAS,
                        resource,
                        kind,
                        new ListedReferents(object(""), object("")))
                .plan(before, after, present);
    }

    private static ObjectNode patched(UndoPlan plan, ObjectNode present) {
        UndoRequest request = plan.request().orElseThrow();
        if (request.method().equals("PUT")) {
            return request.body();
        }
        byte[] patch = JsonText.compact(request.body());
        return new PatchReader(DiffSamples.SCHEMAS)
                .read(PatchType.MERGE_PATCH, patch, WIDGET)
                .apply(present);
    }

    private static ObjectNode stored(String fields) {
        ObjectNode object = object(fields);
        object.withObjectProperty("metadata")
                .put("name", "a:b c")
                .put("namespace", "shop")
                .put("uid", "u1")
                .put("resourceVersion", "7");
        return object;
    }

    private static ObjectNode pod(String containers) {
        return stored(
                containers
                        .chars()
                        .mapToObj(name -> "{name: '" + (char) name + "'}")
                        .collect(Collectors.joining(",", "spec: {containers: [", "]}")));
    }

    private static JsonNode randomValue(Random random, int depth) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        int form = random.nextInt(depth == 0 ? 1 : 4);
        if (form == 0) {
            int number = random.nextInt(3);
            return number == 2 ? object.nullNode() : object.numberNode(number);
        }
        var list = object.arrayNode();
        for (int i = random.nextInt(4); i > 0; i--) {
            String name = "k" + random.nextInt(4);
            object.set(name, randomValue(random, depth - 1));
            list.addObject().put("name", name).set("value", object.get(name));
        }
        return form == 1 ? list : object;
    }
}
