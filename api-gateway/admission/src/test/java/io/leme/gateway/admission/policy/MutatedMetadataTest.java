package io.leme.gateway.admission.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A mutation can do no more to the metadata of an object than the client could.
class MutatedMetadataTest extends PolicyFixture {
    private static final String MOVED = "400 the namespace of the provided object does not match";
    private static final String MAP =
            "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'%s'}}";

    @Test
    void noWriteMovesAnObjectToAnotherNamespace() {
        create("configmaps", MAP.formatted("old"));
        NamespacedName pod =
                create(
                                "pods",
                                "{'metadata':{'name':'p'},"
                                        + "'spec':{'containers':[{'name':'c','image':'i'}]}}")
                        .name();
        mutate("*/*", "", add("/metadata/namespace", "`kube-system`"));

        assertThat(
                        List.<Runnable>of(
                                () -> create("configmaps", MAP.formatted("new")),
                                () ->
                                        create(
                                                "configmaps",
                                                "{'metadata':{'generateName':'new-'}}",
                                                DRY_RUN),
                                () -> put("leases", "new"),
                                () -> apply("new"),
                                () -> apply("old"),
                                () -> put("configmaps", "old"),
                                () ->
                                        find("pods")
                                                .patch(
                                                        anna,
                                                        pod,
                                                        "status",
                                                        ObjectNode::deepCopy,
                                                        WriteOptions.DEFAULT),
                                () -> evict(pod)))
                .map(PolicyFixture::outcome)
                .allSatisfy(each -> assertThat(each).startsWith(MOVED));
        assertThat(names(configMaps.list("kube-system", ListOptions.ALL))).isEmpty();
    }

    @Test
    void aNamespaceThatIsRemovedOrHasNoMeaningIsCorrected() {
        mutate("configmaps", "", "JSONPatch{op: `remove`, path: `/metadata/namespace`}");
        assertThat(create("configmaps", MAP.formatted("a")).meta().namespace())
                .isEqualTo("default");

        mutate("nodes", "", add("/metadata/namespace", "`default`"));
        assertThat(create("nodes", "{'metadata':{'name':'n'}}").meta().namespace()).isEmpty();
    }

    @Test
    void onlyAnObjectWhoseNameIsNotInTheUrlCanBeNamed() {
        create("configmaps", MAP.formatted("old"));
        mutate("*", "", add("/metadata/name", "`chosen`"));

        assertThat(create("configmaps", "{'metadata':{'generateName':'a-'}}").meta().name())
                .isEqualTo("chosen");
        assertThat(outcome(() -> apply("new"))).startsWith("400 the name of the object (chosen)");
        assertThat(outcome(() -> put("leases", "new")))
                .startsWith("400 the name of the object (chosen)");
        assertThat(outcome(() -> put("configmaps", "old")))
                .startsWith("422")
                .contains("metadata.name");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/metadata/uid|`other`|metadata.uid: Invalid value",
                "/metadata/resourceVersion|`1`|409 Operation cannot be fulfilled",
                "/metadata/deletionTimestamp|`2026-01-01T00:00:00Z`|deletionTimestamp: Invalid",
                "/metadata/deletionGracePeriodSeconds|5|deletionGracePeriodSeconds: Invalid",
                "/kind|`Secret`|500 Internal error occurred: admission may not change the kind",
                "/apiVersion|`v2`|500 Internal error occurred: admission may not change the apiV"
            })
    void anUpdateIsCheckedAgain(String path, String value, String refusal) {
        ApiObject before = create("configmaps", MAP.formatted("a"));
        mutate("configmaps", "", add(path, value));

        assertThat(outcome(() -> put("configmaps", "a"))).contains(refusal);
        assertThat(configMaps.get(before.name(), "").tree()).isEqualTo(before.tree());
    }

    @Test
    void theFieldsOfTheServerAreRestored() {
        mutate(
                "configmaps",
                "",
                add("/metadata/creationTimestamp", "`2001-01-01T00:00:00Z`"),
                add("/metadata/generation", "9"),
                add("/metadata/uid", "``"));

        ApiObject created = create("configmaps", MAP.formatted("a"));
        ApiObject updated = put("configmaps", "a");

        assertThat(updated.meta().uid()).hasSize(36).isEqualTo(created.meta().uid());
        assertThat(updated.meta().generation()).isZero();
        assertThat(updated.tree().at("/metadata/creationTimestamp").asText()).startsWith("2026");
    }

    @Test
    void brokenFieldManagersAndDuplicateOwnersAreNotStored() {
        String owner = "{`apiVersion`: `v1`, `kind`: `Pod`, `name`: `p`, `uid`: `1`}";
        mutate(
                "configmaps",
                "",
                add("/metadata/managedFields", "[{`operation`: `Guess`}]"),
                add("/metadata/ownerReferences", "[" + owner + ", " + owner + "]"));

        ObjectNode made = create("configmaps", "{'metadata':{'name':'a'},'data':{'k':'v'}}").tree();

        assertThat(made.at("/metadata/managedFields/0/operation").asText()).isEqualTo("Update");
        assertThat(made.at("/metadata/ownerReferences")).hasSize(1);
        assertThat(warnings).hasSize(2);
    }

    private ApiObject put(String plural, String name) {
        ObjectNode object = tree(MAP.formatted(name));
        GroupVersionKind kind = find(plural).definition().kind();
        object.put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        return find(plural)
                .update(anna, name("default", name), "", object, WriteOptions.DEFAULT)
                .object();
    }

    private void evict(NamespacedName pod) {
        String body = "{'apiVersion':'policy/v1','kind':'Eviction','metadata':{'name':'p'}}";
        find("pods").act(anna, pod, "eviction", tree(body), WriteOptions.DEFAULT);
    }

    private void apply(String name) {
        var options = new WriteOptions(false, "test", FieldValidation.STRICT, false);
        find("configmaps")
                .apply(anna, name("default", name), "", tree(MAP.formatted(name)), options);
    }
}
