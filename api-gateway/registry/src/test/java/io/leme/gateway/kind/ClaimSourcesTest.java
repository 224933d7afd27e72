package io.leme.gateway.kind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A persistent volume claim names what it is filled from in two fields.
class ClaimSourcesTest extends EngineFixture {
    private static final String NEEDED =
            "'accessModes':['ReadWriteOnce'],'resources':{'requests':{'storage':'1Gi'}}";

    private final Resource claims = resource("", "persistentvolumeclaims");

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "dataSource    | {'kind':'PersistentVolumeClaim','name':'n'}     | true",
                "dataSource    | {'apiGroup':'a.example','kind':'X','name':'n'}  | false",
                "dataSourceRef | {'apiGroup':'a.example','kind':'X','name':'n'}  | true",
                "dataSourceRef | {'kind':'PersistentVolumeClaim','name':'n'}     | true"
            })
    void whoGivesOneGetsBothOrNone(String given, String source, boolean kept) {
        JsonNode spec =
                create(
                                claims,
                                "{'metadata':{'name':'c'},'spec':{%s,'%s':%s}}"
                                        .formatted(NEEDED, given, source))
                        .tree()
                        .path("spec");

        JsonNode expected =
                kept ? tree("{'apiGroup':null}").setAll(tree(source)) : MissingNode.getInstance();
        assertThat(spec.path("dataSource")).isEqualTo(expected);
        assertThat(spec.path("dataSourceRef")).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"'apiGroup':'a.example', | X", "`` | PersistentVolumeClaim"})
    void aClaimThatWasStoredWithOneCanBeUpdated(String group, String kind) {
        String stored =
                "{'kind':'PersistentVolumeClaim','apiVersion':'v1','metadata':{'name':'c',"
                        + "'namespace':'default','uid':'u'},'spec':{"
                        + NEEDED
                        + ",'volumeMode':'Filesystem',"
                        + "'dataSource':{%s'kind':'%s','name':'n'}}}".formatted(group, kind);
        keys.put("/registry/persistentvolumeclaims/default/c", SingleQuotedJson.bytes(stored), 0);

        JsonNode spec =
                mergePatch(
                                claims,
                                name("default", "c"),
                                "",
                                "{'metadata':{'labels':{'a':'b'}},'spec':{}}")
                        .tree()
                        .path("spec");

        assertThat(spec.at("/dataSourceRef/kind").asText()).isEqualTo(kind);
    }
}
