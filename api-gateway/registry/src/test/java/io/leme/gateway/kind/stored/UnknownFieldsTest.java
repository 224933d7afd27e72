package io.leme.gateway.kind.stored;

import static io.leme.gateway.kind.stored.StoreFixture.parse;
import static io.leme.gateway.kind.stored.StoreFixture.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.DeleteOutcome;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.storage.format.StorageEncoding;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufReader;
import io.leme.machinery.codec.WireBuffer;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.option.WriteOptions;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A pod that a newer Kubernetes has stored. Each unknown field has a text that says where it is.
class UnknownFieldsTest {
    private static final String KEY = "/registry/pods/default/a";
    private static final NamespacedName NAME = new NamespacedName("default", "a");
    private static final int UNKNOWN_NUMBER = 99;
    private static final List<String> PLACES =
            List.of("Metadata", "Spec", "First", "Second", "Toleration", "Volume", "Status");
    private static final String POD =
            """
            {'apiVersion':'v1','kind':'Pod',
             'metadata':{'name':'a','namespace':'default','uid':'u',<ObjectMeta Metadata>},
             'spec':{'nodeName':'n',<PodSpec Spec>,
              'containers':[{'name':'first','image':'i',<Container First>},
                            {'name':'second','image':'i',<Container Second>}],
              'tolerations':[{'key':'k','operator':'Exists',<Toleration Toleration>}],
              'volumes':[{'name':'v',<VolumeSource Volume>}]},
             'status':{'phase':'Running',<PodStatus Status>}}
            """;

    private final StoreFixture store = new StoreFixture(StorageEncoding.JSON);
    private final Resource pods = store.resource("pods");

    @AfterEach
    void close() {
        store.close();
    }

    @ParameterizedTest
    @EnumSource
    void everyKindOfWriteKeepsThemAndNoClientSeesThem(StorageEncoding encoding) {
        long revision = put(KEY, POD, encoding);
        assertThat(store.replace(pods, NAME).resourceVersion()).isEqualTo(revision);

        List<Supplier<ApiObject>> writes =
                List.of(
                        () ->
                                store.patch(
                                        pods,
                                        NAME,
                                        "",
                                        PatchType.STRATEGIC_MERGE_PATCH,
                                        "{'spec':{'containers':[{'name':'second','image':'j'}]}}"),
                        () ->
                                store.patch(
                                        pods,
                                        NAME,
                                        "status",
                                        PatchType.MERGE_PATCH,
                                        "{'status':{'message':'m'}}"),
                        () -> applyLabel(),
                        () ->
                                ((DeleteOutcome.LastState) GatewayWrites.delete(pods, NAME))
                                        .object());
        for (Supplier<ApiObject> write : writes) {
            ApiObject answer = write.get();

            assertThat(answer.resourceVersion()).isGreaterThan(revision);
            revision = answer.resourceVersion();
            assertThat(PLACES).allMatch(place -> store.text(KEY).contains("new" + place));
            assertThat(ProtobufReader.recognizes(store.value(KEY)))
                    .isEqualTo(encoding == StorageEncoding.PROTOBUF);
            assertThat(answer.tree().toString()).doesNotContain("new", "$").doesNotContain("later");
            assertThat(pods.list("default", ListOptions.ALL).items().getFirst().tree())
                    .isEqualTo(answer.tree());
        }
    }

    @Test
    void aVolumeOfAnUnknownTypeDoesNotBecomeAnEmptyDir() {
        put(KEY, POD, StorageEncoding.JSON);

        store.patch(pods, NAME, "", PatchType.MERGE_PATCH, "{'spec':{'activeDeadlineSeconds':5}}");

        assertThat(parse(store.text(KEY)).at("/spec/volumes"))
                .isEqualTo(parse("[{'name':'v','later':'newVolume'}]"));
    }

    @Test
    void theyMoveAndGoWithTheirElements() {
        String key = "/registry/podtemplates/default/a";
        put(
                key,
                """
                {'apiVersion':'v1','kind':'PodTemplate',
                 'metadata':{'name':'a','namespace':'default','uid':'u'},
                 'template':{'spec':{
                  'containers':[{'name':'a','image':'i',<Container A>},
                                {'name':'b','image':'i',<Container B>}],
                  'tolerations':[{'key':'a',<Toleration A>},{'key':'b',<Toleration B>},
                                 {'key':'c',<Toleration C>}]}}}
                """,
                StorageEncoding.JSON);

        store.patch(
                store.resource("podtemplates"),
                NAME,
                "",
                PatchType.MERGE_PATCH,
                """
                {'template':{'spec':{
                  'containers':[{'name':'b','image':'j'},{'name':'c','image':'i'}],
                  'tolerations':[{'key':'b'},{'key':'c','value':'v'},{'key':'d'}]}}}
                """);

        JsonNode spec = parse(store.text(key)).at("/template/spec");
        assertThat(spec.path("containers"))
                .map(each -> each.path("later").asText())
                .containsExactly("newB", "");
        assertThat(spec.path("tolerations"))
                .map(each -> each.path("later").asText())
                .containsExactly("newB", "newC", "");
    }

    @Test
    void theyAreHiddenInTextThatLooksLikeThatOfTheGateway() {
        String key = "/registry/configmaps/default/a";
        store.put(
                key,
                JsonText.compact(
                        tree(
                                "{'kind':'ConfigMap','apiVersion':'v1',"
                                        + "'metadata':{'name':'a','namespace':'default',"
                                        + "'uid':'u'},'later':1}")));
        Resource maps = store.resource("configmaps");

        assertThat(maps.get(NAME, "").tree().has("later")).isFalse();
        store.patch(maps, NAME, "", PatchType.MERGE_PATCH, "{'data':{'a':'b'}}");
        assertThat(store.text(key)).contains("\"later\":1");
    }

    private ApiObject applyLabel() {
        ObjectNode pod = tree("{'kind':'Pod','apiVersion':'v1','metadata':{'name':'a'}}");
        pod.withObject("/metadata/labels").put("a", "b");
        var options = new WriteOptions(false, "test", FieldValidation.STRICT, true);
        return pods.apply(RequestContext.GATEWAY, NAME, "", pod, options).object();
    }

    /// @param template has `<Message Place>` for each unknown field
    /// @return the revision
    private long put(String key, String template, StorageEncoding encoding) {
        String json =
                Pattern.compile("<(\\w+) (\\w+)>")
                        .matcher(template)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(
                                        encoding == StorageEncoding.JSON
                                                ? "'later':'new" + found.group(2) + "'"
                                                : wireField(
                                                        found.group(1), "new" + found.group(2))));
        if (encoding == StorageEncoding.JSON) {
            store.putJson(key, json);
        } else {
            store.put(key, StoreFixture.protobuf(json));
        }
        return store.keys.revision();
    }

    private static String wireField(String message, String text) {
        var field = new WireBuffer(0);
        field.string(UNKNOWN_NUMBER, text);
        String in = message.equals("ObjectMeta") ? "apimachinery.pkg.apis.meta" : "api.core";
        return "'$k8s.io.%s.v1.%s':'%s'"
                .formatted(in, message, Base64.getEncoder().encodeToString(field.toArray()));
    }
}
