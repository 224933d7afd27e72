package io.leme.machinery.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.FieldValidation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Values of other types than their fields, and what Go says of them.
class WrongTypesTest {
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");

    private final ObjectDecoder decoder =
            new ObjectDecoder(new KindSchemas(SharedSchemas.BUILT_IN));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'hostname':5|number|PodSpec.spec.hostname|string",
                "'hostname':1.5|number|PodSpec.spec.hostname|string",
                "'hostname':true|bool|PodSpec.spec.hostname|string",
                "'hostNetwork':'yes'|string|PodSpec.spec.hostNetwork|bool",
                "'priority':'high'|string|PodSpec.spec.priority|int32",
                "'priority':1.5|number 1.5|PodSpec.spec.priority|int32",
                "'priority':3000000000|number 3000000000|PodSpec.spec.priority|int32",
                "'activeDeadlineSeconds':{}|object|PodSpec.spec.activeDeadlineSeconds|int64",
                "'containers':{}|object|PodSpec.spec.containers|[]v1.Container",
                "'containers':['c']|string|PodSpec.spec.containers|v1.Container",
                "'containers':[{'args':'a'}]|string|Container.spec.containers.args|[]string",
                "'nodeSelector':{'a':1}|number|PodSpec.spec.nodeSelector|string",
                "'nodeSelector':'a'|string|PodSpec.spec.nodeSelector|map[string]string"
            })
    void aValueIsToldWithItsFieldAndBothTypes(
            String spec, String value, String field, String type) {
        assertThatThrownBy(() -> decode("{'spec':{" + spec + "}}"))
                .hasMessage(
                        "Pod in version \"v1\" cannot be handled as a Pod: json: cannot unmarshal "
                                + value
                                + " into Go struct field "
                                + field
                                + " of type "
                                + type);
    }

    @Test
    void timesAndAmountsHaveTheirForm() {
        assertThatThrownBy(() -> decode("{'metadata':{'creationTimestamp':'now'}}"))
                .hasMessageContaining(
                        "parsing time \"now\" as \"2006-01-02T15:04:05Z07:00\": cannot parse"
                                + " \"now\" as \"2006\"");
        assertThatThrownBy(() -> decode("{'spec':{'overhead':{'cpu':'much'}}}"))
                .hasMessageContaining("quantities must match the regular expression");
        assertThat(decode("{'spec':{'overhead':{'cpu':0.5,'memory':1024}}}").at("/spec/overhead"))
                .hasToString("{\"cpu\":\"500m\",\"memory\":\"1024\"}");
    }

    @Test
    void aNullInAListOrMapIsAZero() {
        JsonNode spec =
                decode("{'spec':{'nodeSelector':{'a':null},'containers':[{'args':['x',null]}]}}")
                        .path("spec");

        assertThat(spec.path("nodeSelector")).hasToString("{\"a\":\"\"}");
        assertThat(spec.at("/containers/0/args")).hasToString("[\"x\",\"\"]");
    }

    private JsonNode decode(String json) {
        byte[] body = SingleQuotedJson.bytes(json);
        return decoder.decode(BodyFormat.JSON, body, POD, FieldValidation.STRICT).object();
    }
}
