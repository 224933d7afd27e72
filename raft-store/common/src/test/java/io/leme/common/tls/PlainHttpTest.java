package io.leme.common.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainHttpTest {
    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1", "POST /v3/kv/put", "PATCH /", "DELETE /", "G"})
    void aRequestIsAnsweredAndNotConsumed(String start) {
        ByteBuffer bytes = US_ASCII.encode(start);

        assertThat(PlainHttp.responseTo(bytes).orElseThrow())
                .asString(US_ASCII)
                .startsWith("HTTP/1.0 400 Bad Request\r\n")
                .endsWith("Length: 48\r\n\r\nClient sent an HTTP request to an HTTPS server.\n");
        assertThat(bytes.remaining()).isEqualTo(start.length());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\26\3\1", "\26", "PRI * HTTP/2.0", ""})
    void tlsAndHttp2AreNotAnswered(String start) {
        assertThat(PlainHttp.responseTo(US_ASCII.encode(start))).isEmpty();
    }
}
