package io.leme.store.rpc.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.leme.common.etcdjson.GatewayPaths;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a client is told about a body that is wrong.
class GatewayCallTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kv/put | {"key":"Zm9v","value":"hello"} | value | a string in base64
                    kv/put | {"other":1,"lease":null,"key":"a b"} | key | a string in base64
                    kv/put | {"key":{}} | key | a string in base64
                    kv/put | {"lease":1.5} | lease | a number of type int64
                    kv/put | {"lease":"1e999999999"} | lease | a number of type int64
                    kv/put | {"prevKv":"yes"} | prevKv | true or false
                    kv/range | {"sort_order":{}} | sort_order | one of [NONE, ASCEND, DESCEND]
                    kv/txn | {"success":{}} | success | an array
                    kv/txn | {"success":[{},null]} | success[1] | an object
                    kv/txn | {"compare":[{},{"key":"!"}]} | compare[1].key | a string in base64
                    watch | {} {"create_request":"a"} | create_request | an object
                    auth/user/add | {"name":["a","b"]} | name | a string of valid Unicode
                    cluster/member/remove | {"ID":-1} | ID | a number of type uint64
                    cluster/member/remove | {"ID":["1e999999999"]} | ID | a number of type uint64
                    """)
    void aWrongValueIsNamedByItsPath(String rpc, String body, String field, String expected) {
        assertThatThrownBy(() -> parse(rpc, body))
                .hasMessage("invalid value for field %s: expected %s", field, expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "{]",
                "}",
                "{key:1}",
                "key=a",
                "{\"a\":NaN}",
                "{\"a\":+1}",
                "{/**/}",
                "\36"
            })
    void wrongSyntaxIsLocatedWithoutTheSettingsOfTheParser(String body) {
        assertThatThrownBy(() -> parse("kv/put", "\n" + body))
                .hasMessageMatching("invalid JSON at line 2, column \\d+: .+")
                .hasMessageNotContainingAny("Source", "Feature");
    }

    @Test
    void tooDeepABodyIsRefusedWithTheLimit() {
        assertThatThrownBy(() -> parse("kv/put", "{\"a\":".repeat(2000)))
                .hasMessageMatching("invalid JSON: .*depth.*\\(1000\\)");
    }

    @Test
    void aRequestIsAnObject() {
        assertThatThrownBy(() -> parse("kv/put", "7"))
                .hasMessage("a request must be a JSON object");
    }

    @Test
    void fieldsThatExcludeEachOtherAreBothNamed() {
        assertThatThrownBy(() -> parse("watch", "{\"create_request\":{},\"cancel_request\":{}}"))
                .hasMessageContainingAll("create_request", "cancel_request");
    }

    private static void parse(String rpc, String body) throws IOException {
        new GatewayCall<>(null, GatewayPaths.method("/v3/" + rpc).orElseThrow(), Optional.empty())
                .parse(ByteString.copyFromUtf8(body));
    }
}
