package io.leme.machinery.codec.syntax;

import static io.leme.machinery.codec.syntax.SingleQuotedJson.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CanonicalJsonTest {
    private static final String OBJECT =
            "{'a':[0,-12,true,false,null,[],{}],'b':{'a':'x\\n\\\\\\'y','b':10},'c':''}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{} ",
                "{'a':1,'b':2,'a':1}",
                "{'a':{'b':1,'b':1}}",
                "{'a':-0}",
                "{'a':01}",
                "{'a':1.0}",
                "{'a':1e2}",
                "{'a':9999999999999999999}",
                "{'a':'\\/'}",
                "{'a':'\\u0041'}",
                "{'a':'\u00e9'}",
                "{'a':'\\",
                "{'a':[1,]}",
                "{'a':1,}",
                "{a:1}"
            })
    void textsThatAreInvalidOrWouldBeWrittenDifferentlyAreLeftToTheParser(String text) {
        assertThat(CanonicalJson.isObject(bytes(text))).isFalse();
    }

    @Test
    void deepNestingIsLeftToTheParser() {
        assertThat(
                        CanonicalJson.isObject(
                                bytes("{'a':" + "[".repeat(100_000) + "]".repeat(100_000) + "}")))
                .isFalse();
    }

    @Test
    void whatIsAcceptedIsWrittenBackByteForByte() throws IOException {
        var random = new Random(1);
        byte[] alphabet = bytes(OBJECT + " .eu/\t\177");
        int accepted = 0;
        for (int i = 0; i < 20_000; i++) {
            byte[] text = bytes(OBJECT);
            text[random.nextInt(text.length)] = alphabet[random.nextInt(alphabet.length)];
            if (CanonicalJson.isObject(text)) {
                accepted++;
                assertThat(JsonText.compact(JsonText.parseStored(text))).isEqualTo(text);
            }
        }
        assertThat(accepted).isGreaterThan(1000);
    }
}
