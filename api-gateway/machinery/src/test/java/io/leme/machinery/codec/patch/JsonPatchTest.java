package io.leme.machinery.codec.patch;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonPatchTest {
    private static final String OBJECT = "{'a':{'b':[1,2,3]},'c':null,'d/e':5,'f~g':6}";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'op':'add','path':'/a/b/1','value':9}|/a/b|[1,9,2,3]",
                "{'op':'add','path':'/a/b/3','value':9}|/a/b|[1,2,3,9]",
                "{'op':'add','path':'/a/b/-1','value':9}|/a/b|[1,2,3,9]",
                "{'op':'add','path':'/a','value':{}}|/a|{}",
                "{'op':'add','path':'/a'}|/a|null",
                "{'op':'replace','path':'/a'}|/a|null",
                "{'op':'test','path':'/c'}|/c|null",
                "{'op':'copy','from':'/x','path':'/y'}|/y|null",
                "{'op':'remove','path':'/a/b/01'}|/a/b|[1,3]",
                "{'op':'remove','path':'/a/b/-1'}|/a/b|[1,2]",
                "{'op':'replace','path':'/a/b/0','value':{'x':1}}|/a/b/0|{'x':1}",
                "{'op':'replace','path':'/a/b/-3','value':7}|/a/b|[7,2,3]",
                "{'op':'replace','path':'','value':{'x':1}}||{'x':1}",
                "{'op':'replace','path':'/d~1e','value':1}|/d~1e|1",
                "{'op':'replace','path':'/f~0g','value':1}|/f~0g|1",
                "{'op':'replace','path':'/new','value':1}|/new|1",
                "{'op':'move','from':'/a/b/0','path':'/a/b/2'}|/a/b|[2,3,1]",
                "{'op':'copy','from':'/a/b','path':'/x'}|/x|[1,2,3]",
                "{'op':'test','path':'/a/b','value':[1,2.0,3]}|/a/b|[1,2,3]",
                "{'op':'test','path':'/c','value':null}|/c|null",
                "{'op':'test','path':'/none','value':null}|/c|null"
            })
    void anOperationChangesItsPlace(String operation, String place, String value) {
        assertThat(applied(operation).at(place == null ? "" : place)).isEqualTo(json(value));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'op':'add','path':'/a/b/5','value':9}",
                "{'op':'add','path':'/a/b/x','value':9}",
                "{'op':'add','path':'/d~1e/x','value':9}",
                "{'op':'remove','path':'/a/b/3'}",
                "{'op':'remove','path':'/a/b/-4'}",
                "{'op':'remove','path':'/x'}",
                "{'op':'replace','path':'/x/y','value':1}",
                "{'op':'move','from':'/a','path':'/a/b'}",
                "{'op':'copy','from':'/x/x','path':'/y'}",
                "{'op':'test','path':'/x/y'}",
                "{'op':'test','path':'/c/y','value':null}",
                "{'op':'test','path':'/a/b/3','value':null}",
                "{'op':'add','path':'','value':{}}",
                "{'op':'test','path':'/a/b/0','value':2}",
                "{'op':'test','path':'/a/b/0/c/d','value':2}",
                "{'op':'replace','path':'','value':[]}"
            })
    void whatDoesNotFitTheObjectIsAConflict(String operation) {
        assertThatThrownBy(() -> applied(operation)).isInstanceOf(PatchConflictException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'op':'add','path':'a','value':9}",
                "{'op':'move','path':'/a'}",
                "{'path':'/a'}"
            })
    void whatIsNoOperationIsRejected(String operation) {
        assertThatThrownBy(() -> applied(operation))
                .hasMessage("the server rejected our request due to an error in our request");
    }

    @Test
    void copiesDoNotGrowWithoutBound() {
        StringBuilder patch =
                new StringBuilder("[{'op':'add','path':'/x','value':'")
                        .append("x".repeat(100_000))
                        .append("'}");
        for (int i = 0; i < 40; i++) {
            patch.append(",{'op':'copy','from':'/x','path':'/x").append(i).append("'}");
        }
        JsonPatch large = JsonPatch.of(json(patch.append("]").toString()));

        assertThatThrownBy(() -> large.apply((ObjectNode) json(OBJECT)))
                .hasMessageContaining("Unable to complete the copy, the accumulated size");
    }

    private static ObjectNode applied(String operation) {
        return JsonPatch.of(json("[" + operation + "]")).apply((ObjectNode) json(OBJECT));
    }
}
