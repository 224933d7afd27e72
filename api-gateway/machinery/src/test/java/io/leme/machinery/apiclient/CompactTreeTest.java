package io.leme.machinery.apiclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactTreeTest {
    @Test
    void anInternerSharesOnlyPartsWithTheSameText() throws IOException {
        String text =
                "{'a':{'x':1,'y':[]},'b':{'x':1,'y':[]},'c':{'y':[],'x':1},"
                        + "'d':[1.5,'1',{},null,'null',['v','k'],{'k':'v'}]}";
        JsonNode source = JsonText.parseStored(SingleQuotedJson.bytes(text));

        JsonNode copy = new CompactTree.Interner().copy(source);

        assertThat(copy.toString()).isEqualTo(source.toString());
        assertThat(copy.get("a")).isSameAs(copy.get("b"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 24, 25, 100})
    void aCompactTreeReadsLikeItsSourceAndOnlyItsCopyCanBeChanged(int fields) {
        ObjectNode source = JsonNodeFactory.instance.objectNode();
        ObjectNode inner = source.putArray("list").add(1).addNull().addObject();
        IntStream.range(0, fields).forEach(i -> inner.put("key" + (fields - i), "value" + i));

        JsonNode compact = CompactTree.of(source);

        assertThat(compact.toString()).isEqualTo(source.toString());
        assertThat(compact.equals(source) && source.equals(compact)).isTrue();
        assertThat(compact.hashCode()).isEqualTo(source.hashCode());
        assertThat(compact.at("/list/2").has("key1")).isEqualTo(fields > 0);
        assertThatThrownBy(() -> compact.withObject("/list/2").put("a", 1))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(compact.<JsonNode>deepCopy().withObject("/list/2").put("a", 1).size())
                .isEqualTo(fields + 1);
    }
}
