package io.leme.machinery.codec.fields;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.tree;
import static io.leme.machinery.meta.ExpectedRefusal.refusalOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.codec.text.SourceText;
import io.leme.machinery.codec.text.TextTree;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests field ownership after updates and server-side apply, and that writes leave unchanged
/// fields unparsed.
class ManagedFieldsTest {
    private static final String WEB =
            "{'metadata':{'name':'a'},'spec':{'replicas':2,'template':{'spec':{'containers':"
                    + "[{'name':'web','image':'web:1','ports':[{'containerPort':80}]}]}}}}";

    private final ManagedFields owners =
            new ManagedFields(
                    SharedSchemas.BUILT_IN
                            .find(new GroupVersionKind("apps", "v1", "Deployment"))
                            .orElseThrow(),
                    "apps/v1");

    @Test
    void whatIsAppliedIsOwnedPieceByPiece() {
        ObjectNode applied = owners.apply(null, tree(WEB), writer("one", 1), false);

        assertThat(applied.at("/metadata/managedFields/0/fieldsV1"))
                .isEqualTo(
                        tree(
                                "{'f:spec':{'f:replicas':{},'f:template':{'f:spec':{'f:co"
                                        + "ntainers':"
                                        + "{'k:{\\'name\\':\\'web\\'}':{'.':{},'f:image':{},'f:name"
                                        + "':{},"
                                        + "'f:ports':{'k:{\\'containerPort\\':80,\\'protocol\\':\\'"
                                        + "TCP\\'}':"
                                        + "{'.':{},'f:containerPort':{}}}}}}}}}"));
    }

    @Test
    void namesAndKeysOfANewObjectAreEscaped() throws IOException {
        ObjectNode created = tree("{}");
        String odd = "a\"\\\n\u00e9\ud83d\ude00";
        created.withObject("/metadata/labels").put(odd, "");
        created.withObject("/spec/template/spec")
                .putArray("containers")
                .addObject()
                .put("name", odd);

        owners.track(null, created, writer("one", 1));

        byte[] text = JsonText.compact(created);
        ObjectNode stored = JsonText.parseStored(text);
        assertThat(JsonText.compact(stored)).isEqualTo(text);
        assertThat(stored.findValue("f:labels").fieldNames())
                .toIterable()
                .containsExactly(".", "f:" + odd);
        assertThat(stored.findValue("f:containers").fieldNames())
                .toIterable()
                .containsExactly("k:" + tree("{}").put("name", odd));
    }

    @Test
    void applyingAgainChangesNothing() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);

        assertThat(owners.apply(live, tree(WEB), writer("one", 2), false)).isEqualTo(live);
    }

    @Test
    void whoOnlyBecomesAnOwnerHasChangedNothingAtNoTime() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);

        ObjectNode shared = owners.apply(live, tree(WEB), writer("two", 2), false);

        assertThat(managers(shared)).containsExactlyInAnyOrder("Apply one", "Apply two");
        assertThat(shared.at("/metadata/managedFields").findValuesAsText("time")).hasSize(1);
    }

    @Test
    void whoOnlyRemovesOwnsNothing() {
        ObjectNode live = tree("{'metadata':{'name':'a','labels':{'x':'y'}}}");
        owners.track(null, live, writer("one", 1));
        ObjectNode without = tree("{'metadata':{'name':'a'}}");

        owners.track(live, without, writer("two", 2));

        assertThat(managers(without)).isEmpty();
    }

    @Test
    void whatIsNoLongerAppliedGoesUnlessSomebodyElseOwnsIt() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        live = owners.apply(live, tree("{'spec':{'replicas':2}}"), writer("two", 2), false);

        ObjectNode left =
                owners.apply(live, tree("{'metadata':{" + "'name':'a'}}"), writer("one", 3), false);

        assertThat(left.at("/spec/replicas").asInt()).isEqualTo(2);
        assertThat(left.at("/spec/template").isMissingNode()).isTrue();
        assertThat(managers(left)).containsExactly("Apply two");
    }

    @Test
    void theLastLabelGoesWithoutTheNameOfTheObject() {
        ObjectNode labelled = tree("{'metadata':{'name':'a','labels':{'x':'y'}}}");
        ObjectNode live = owners.apply(null, labelled, writer("one", 1), false);

        ObjectNode left =
                owners.apply(live, tree("{'metadata':{'name':'a'}}"), writer("one", 2), false);

        assertThat(left.at("/metadata/name").asText()).isEqualTo("a");
        assertThat(left.path("metadata").has("labels")).isFalse();
    }

    @Test
    void changingWhatAnotherOwnsIsAConflictUnlessForced() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        ObjectNode wanted = tree("{'spec':{'replicas':5}}");

        ApiStatus refused = refusalOf(() -> owners.apply(live, wanted, writer("two", 2), false));
        assertThat(refused.message())
                .isEqualTo("Apply failed with 1 conflict: conflict with \"one\": .spec.replicas");
        ObjectNode forced = owners.apply(live, wanted, writer("two", 2), true);
        assertThat(forced.at("/spec/replicas").asInt()).isEqualTo(5);
        assertThat(
                        forced.at("/metadata/managedFields/0/f" + "ieldsV1/f:spec/f:replicas")
                                .isMissingNode())
                .isTrue();
    }

    @Test
    void whoAppliesAZeroOwnsItThoughItIsNotKept() {
        ObjectNode live =
                owners.apply(null, tree("{'spec':{'paused':true}}"), writer("one", 1), false);
        ObjectNode wanted = tree("{'spec':{'paused':false}}");

        assertThatThrownBy(() -> owners.apply(live, wanted, writer("two", 2), false))
                .hasMessageEndingWith("conflict with \"one\": .spec.paused");
        ObjectNode forced = owners.apply(live, wanted, writer("two", 2), true);

        assertThat(forced.path("spec")).isEmpty();
        assertThat(managers(forced)).containsExactly("Apply two");
        assertThat(owners.apply(forced, wanted, writer("two", 2), false)).isEqualTo(forced);
    }

    @Test
    void anUpdateTakesWhatItChangesFromOthers() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        ObjectNode changed = live.deepCopy();
        ((ObjectNode) changed.at("/spec/template/spec/containers/0")).put("image", "web:2");

        owners.track(live, changed, writer("two", 2));

        assertThat(managers(changed)).containsExactly("Apply one", "Update two");
        assertThat(changed.at("/metadata/managedFields/1/fieldsV1"))
                .isEqualTo(
                        tree(
                                "{'f:spec':{'f:template':{'f:spec':{'f:containers':"
                                        + "{'k:{\\'name\\':\\'web\\'}':{'f:image':{}}}}}}}"));
        assertThat(changed.at("/metadata/managedFields/0/fieldsV1").toString())
                .doesNotContain("f:image");
    }

    @Test
    void anUpdateThatChangesNothingLeavesTheEntriesAlone() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        ObjectNode same = live.deepCopy();
        ((ObjectNode) same.path("metadata")).remove("managedFields");

        owners.track(live, same, writer("two", 2));

        assertThat(same).isEqualTo(live);
    }

    @Test
    void listsKeepTheirOrderAndTakeNewElementsInTheirs() {
        ObjectNode live =
                owners.apply(
                        null,
                        tree(
                                "{'spec':{'template':{'spec':{'containers':[{'name':'a'},"
                                        + "{'name':'b'},"
                                        + "{'name':'c'}]}}}}"),
                        writer("one", 1),
                        false);

        ObjectNode merged =
                owners.apply(
                        live,
                        tree(
                                "{'spec':{'template':{'spec':{'containers':[{'name':'c'},"
                                        + "{'name':'x'}]}}}}"),
                        writer("two", 2),
                        false);

        List<String> names = new ArrayList<>();
        merged.at("/spec/template/spec/containers")
                .forEach(each -> names.add(each.path("name").asText()));
        assertThat(names).containsExactly("a", "b", "c", "x");
    }

    @Test
    void elementsThatAreAlikeAreNotApplied() {
        ObjectNode wanted =
                tree(
                        "{'kind':'Deployment','metadata':{'name':'d','namespace':'n'},'spec':"
                                + "{'template':{'spec':{'containers':[{'name':'a','ports':"
                                + "[{'containerPort':1},{'containerPort':1,'protocol':'TCP'}]}]"
                                + "}}}}");

        ApiStatus refused = refusalOf(() -> owners.apply(null, wanted, writer("one", 1), false));
        assertThat(refused.message())
                .isEqualTo(
                        "failed to create typed patch object (n/d; apps/v1,"
                                + " Kind=Deployment): .spec.template.spec"
                                + ".containers[name=\"a\"].ports: duplicate entries for key"
                                + " [containerPort=1,protocol=\"TCP\"]");
    }

    @Test
    void elementsThatAreAlikeStayWhenSomethingElseIsApplied() {
        String ports = "/spec/template/spec/containers/0/ports";
        ObjectNode live =
                tree(
                        "{'spec':{'template':{'spec':{'containers':[{'name':'a','ports':"
                                + "[{'containerPort':1,'name':'x'},{'containerPort':1,'name':'y'},"
                                + "{'containerPort':2}]}]}}}}");
        String change =
                "{'spec':{'template':{'spec':{'containers':[{'name':'a','image':'i','ports':"
                        + "[{'containerPort':%d,'name':'z'}]}]}}}}";

        ObjectNode merged = owners.apply(live, tree(change.formatted(2)), writer("one", 1), true);
        assertThat(merged.at(ports).findValuesAsText("name")).containsExactly("x", "y", "z");
        ObjectNode replaced = owners.apply(live, tree(change.formatted(1)), writer("one", 1), true);
        assertThat(replaced.at(ports).findValuesAsText("name")).containsExactly("z");
    }

    @Test
    void entriesThatNobodyCanReadAreNotTaken() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        for (String element : List.of("", "f", "k:", "k:x", "v:", "i:x", "z:y")) {
            ObjectNode changed = live.deepCopy();
            ((ObjectNode) changed.at("/metadata/managedFields/0"))
                    .putObject("fieldsV1")
                    .putObject(element);

            owners.track(live, changed, writer("two", 2));

            assertThat(changed).isEqualTo(live);
        }
    }

    @Test
    void whoWritesAgainWhatHeOwnsGetsANewTimeOnly() {
        ObjectNode live = tree("{'spec':{'replicas':1,'paused':true}}");
        owners.track(null, live, writer("one", 1));
        ObjectNode changed = tree("{'spec':{'replicas':2,'paused':true}}");

        owners.track(live, changed, writer("one", 2));

        ObjectNode expected = live.deepCopy();
        ((ObjectNode) expected.path("spec")).put("replicas", 2);
        ((ObjectNode) expected.at("/metadata/managedFields/0")).put("time", time(2));
        assertThat(changed).isEqualTo(expected);
    }

    @Test
    void entriesOfClientsAreStoredInOneOrder() {
        ObjectNode live = tree("{'spec':{'replicas':1,'paused':true}}");
        owners.track(null, live, writer("one", 1));
        ObjectNode changed = live.deepCopy();
        ((ObjectNode) changed.path("spec")).put("replicas", 2);
        ((ObjectNode) changed.at("/metadata/managedFields/0"))
                .set("fieldsV1", tree("{'f:spec':{'f:replicas':{'.':{}},'f:paused':{}}}"));

        owners.track(live, changed, writer("two", 2));

        assertThat(changed.at("/metadata/managedFields/0/fieldsV1").toString())
                .isEqualTo("{\"f:spec\":{\"f:paused\":{}}}");
        assertThat(changed.at("/metadata/managedFields/1/fieldsV1").toString())
                .isEqualTo("{\"f:spec\":{\"f:replicas\":{}}}");
    }

    @Test
    void onlyAnApplyFailsWhileTheVersionOfAnotherManagerCanNotBeConverted() {
        ObjectNode live = owners.apply(null, tree(WEB), writer("one", 1), false);
        var other =
                new ManagedFields(
                        owners.schema(),
                        "apps/v2",
                        new Unconvertible(owners.schema()),
                        owners.settled());
        ObjectNode changed = live.deepCopy();
        changed.withObjectProperty("spec").put("replicas", 5);

        other.track(live, changed, writer("two", 2));

        assertThat(managers(changed)).containsExactly("Apply one", "Update two");
        assertThat(changed.findValues("f:replicas")).hasSize(1);
        assertThatThrownBy(() ->
                        other.apply(live, tree("{'spec':{'replicas':5}}"), writer("two", 2), true))
                .hasMessageContaining("no webhook");
    }

    @Test
    void theOldestUpdatersAreMergedWithinTheirVersions() {
        ObjectNode live = null;
        for (int i = 0; i < 12; i++) {
            ObjectNode next = live == null ? tree("{}") : live.deepCopy();
            next.withObject("/metadata/labels").put("l" + i, "");
            new ManagedFields(
                            owners.schema(),
                            i == 1 ? "apps/v2" : "apps/v1",
                            new Unconvertible(owners.schema()),
                            owners.settled())
                    .track(live, next, writer("m" + i, Math.min(i, 9)));
            live = next;
        }

        assertThat(managers(live)).hasSize(10).startsWith("Update m1", "Update ancient-changes");
        assertThat(live.at("/metadata/managedFields/1").findValue("f:labels"))
                .isEqualTo(tree("{'.':{},'f:l0':{},'f:l2':{},'f:l3':{}}"));
    }

    private record Unconvertible(ObjectSchema ofAll) implements KindVersions {
        @Override
        public Optional<ObjectSchema> schema(String apiVersion) {
            return Optional.of(ofAll);
        }

        @Override
        public ObjectNode convert(ObjectNode object, String from, String to) {
            throw ApiErrors.internal("no webhook");
        }
    }

    @Test
    void anUpdateReadsTheFieldsOfOthersOnlyAlongTheChangedPaths() {
        String text = owners.apply(null, tree(WEB), writer("one", 1), false).toString();
        String unreadable = "\"f:template\":{unreadable";
        ObjectNode live = textTree(text.replace("\"f:template\":{", unreadable));
        ObjectNode changed = live.deepCopy();
        changed.withObjectProperty("spec").put("replicas", 5);

        owners.track(live, changed, writer("two", 2));

        assertThat(new String(JsonText.compact(changed), StandardCharsets.UTF_8))
                .contains("{\"f:spec\":{" + unreadable, "{\"f:spec\":{\"f:replicas\":{}}}");
    }

    @Test
    void anApplyOfAnotherValueLeavesTheRestAndItsOwnFieldsAsText() {
        ObjectNode live =
                textTree(owners.apply(null, tree(WEB), writer("one", 1), false).toString());
        ObjectNode configuration =
                textTree(tree(WEB.replace("'replicas':2", "'replicas':3")).toString());

        ObjectNode applied = owners.apply(live, configuration, writer("one", 2), false);

        assertThat(applied.at("/spec/replicas").asInt()).isEqualTo(3);
        for (String part : List.of("/spec/template", "/metadata/managedFields/0/fieldsV1")) {
            assertThat(SourceText.of(applied.at(part)))
                    .isNotNull()
                    .isEqualTo(SourceText.of(live.at(part)));
        }
    }

    private static ObjectNode textTree(String json) {
        return TextTree.of(json.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> managers(ObjectNode object) {
        List<String> managers = new ArrayList<>();
        for (JsonNode each : object.at("/metadata/managedFields")) {
            managers.add(each.path("operation").asText() + " " + each.path("manager").asText());
        }
        return managers;
    }

    private static ManagedFields.Writer writer(String name, int second) {
        return new ManagedFields.Writer(
                name, "", time(second), List.of("status"), List.of(List.of()));
    }

    private static String time(int second) {
        return "2026-11-23T00:00:0" + second + "Z";
    }
}
