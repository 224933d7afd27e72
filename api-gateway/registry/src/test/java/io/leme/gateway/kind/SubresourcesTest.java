package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A write through a subresource leaves an object of the same kind, and its writer owns what the
/// subresource is for, whatever else the body says.
class SubresourcesTest extends EngineFixture {
    private static final WriteOptions OPTIONS =
            new WriteOptions(false, "writer", FieldValidation.STRICT, true);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ephemeralcontainers|{'spec':{'containers':[{'name':'c','image':'b'}],"
                        + "'ephemeralContainers':[{'name':'e','image':'e'}]}}"
                        + "|{'f:spec':{'f:ephemeralContainers':",
                "resize|{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c',"
                        + "'image':'a','resources':{'requests':{'cpu':'1'}}}]}}"
                        + "|{'f:spec':{'f:containers':{'k:{\\'name\\':\\'c\\'}':{'f:resources':",
                "status|{'spec':{'containers':[{'name':'c','image':'b'}]},'status':"
                        + "{'message':'m'}}|{'f:status':{'f:message':{}}}"
            })
    void aPodStaysOne(String subresource, String body, String owned) {
        Resource pods = resource("", "pods");
        for (PatchType type :
                List.of(PatchType.MERGE_PATCH, PatchType.STRATEGIC_MERGE_PATCH, PatchType.APPLY)) {
            NamespacedName name =
                    create(
                                    pods,
                                    "{'kind':'Pod','apiVersion':'v1','metadata':{'generateName':"
                                            + "'p'},'spec':{'containers':[{'name':'c',"
                                            + "'image':'a','resources':{'requests':"
                                            + "{'cpu':'2'}}}]}}")
                            .name();

            ObjectNode after = write(pods, name, subresource, type, tree(body));

            assertThat(GroupVersionKind.of(after)).isEqualTo(pods.definition().kind());
            assertThat(after.at("/spec/containers/0/image").asText()).isEqualTo("a");
            assertThat(after.at("/metadata/managedFields"))
                    .filteredOn(each -> each.path("manager").asText().equals("writer"))
                    .singleElement()
                    .satisfies(entry -> {
                        assertThat(entry.path("subresource").asText()).isEqualTo(subresource);
                        assertThat(entry.path("apiVersion").asText()).isEqualTo("v1");
                        String fields = entry.path("fieldsV1").toString();
                        assertThat(fields.replace('"', '\'')).startsWith(owned);
                        assertThat(entry.path("fieldsV1")).hasSize(1);
                    });
        }
    }

    private ObjectNode write(
            Resource resource,
            NamespacedName name,
            String subresource,
            PatchType type,
            ObjectNode body) {
        if (type == PatchType.APPLY) {
            body.put("kind", "Pod").put("apiVersion", "v1");
            body.withObject("/metadata").put("name", name.name());
            return resource.apply(RequestContext.GATEWAY, name, subresource, body, OPTIONS)
                    .object()
                    .tree();
        }
        byte[] patch = body.toString().getBytes(StandardCharsets.UTF_8);
        return resource.patch(
                        RequestContext.GATEWAY,
                        name,
                        subresource,
                        new PatchReader(schemas).read(type, patch, resource.definition().kind()),
                        OPTIONS)
                .object()
                .tree();
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "'message':'m', 01:02:03Z",
                "'phase':'Bound', 02:02:03Z",
                "'lastPhaseTransitionTime':null, 01:02:03Z"
            })
    void aVolumeHasTheTimeOfItsLastPhase(String status, String time) {
        Resource volumes = resource("", "persistentvolumes");
        createIn(
                volumes,
                "",
                "{'metadata':{'name':'v'},'spec':{'capacity':{'storage':'1'},"
                        + "'accessModes':['ReadWriteOnce'],'hostPath':{'path':'/a'}}}");
        advance(Duration.ofHours(1));

        ObjectNode after =
                write(
                        volumes,
                        name("", "v"),
                        "status",
                        PatchType.MERGE_PATCH,
                        tree("{'status':{" + status + "}}"));

        assertThat(after.at("/status/lastPhaseTransitionTime").asText()).endsWith(time);
    }

    @Test
    void aPodThatWasStoredWithoutSomeDefaultsStaysWritable() {
        ObjectNode stored =
                tree(
                        """
                        {'kind':'Pod','apiVersion':'v1','metadata':{'name':'p','uid':'u',
                         'namespace':'default'},'spec':{'resources':{'limits':{'cpu':'1'}},
                         'containers':[{'name':'c','image':'a'}]}}
                        """);
        keys.put("/registry/pods/default/p", stored.toString().getBytes(StandardCharsets.UTF_8), 0);

        ObjectNode after =
                write(
                        resource("", "pods"),
                        name("default", "p"),
                        "",
                        PatchType.MERGE_PATCH,
                        tree("{'metadata':{'labels':{'a':'b'}}}"));

        assertThat(after.at("/metadata/labels/a").asText()).isEqualTo("b");
        assertThat(after.at("/spec/resources")).isEqualTo(stored.at("/spec/resources"));
    }

    @Test
    void nobodyOwnsWhereAPodWasSent() {
        Resource pods = resource("", "pods");
        var pod =
                create(
                        pods,
                        "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c',"
                                + "'image':'a'}]}}");

        pods.act(
                RequestContext.GATEWAY,
                pod.name(),
                "binding",
                tree("{'metadata':{'name':'p'},'target':{'name':'n'}}"),
                OPTIONS);

        ObjectNode after = pods.get(pod.name(), "").tree();
        assertThat(after.at("/spec/nodeName").asText()).isEqualTo("n");
        assertThat(after.at("/metadata/managedFields"))
                .isEqualTo(pod.tree().at("/metadata/managedFields"));
    }
}
