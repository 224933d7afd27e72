package io.leme.gateway.http.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.fuzz.FuzzInputs;
import io.leme.fixtures.fuzz.FuzzTarget;
import io.leme.gateway.http.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// The input is the response of a backend, and the requests to a simulated port.
class HttpMessageFuzzTest implements FuzzTarget {
    private static final String CHUNKED =
            "Transfer-Encoding: chunked\r\n\r\n2;a=b\r\nab\r\n0\r\nA: b\r\n\r\n";

    private final HttpResponder responder =
            new HttpResponder((method, path) -> Reply.text(200, method + path));

    @Override
    public List<byte[]> seeds() {
        return FuzzInputs.texts(
                "HTTP/1.1 103 Early Hints\r\nLink: a\r\n\r\nHTTP/1.1 200 OK\r\n" + CHUNKED,
                "HTTP/1.0 404 Not Found\r\nContent-Length: 4\r\n\r\nnone",
                "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\n"
                        + "Upgrade: SPDY/3.1\r\n\r\nrest",
                "POST /a?b HTTP/1.1\r\nExpect: 100-continue\r\n"
                        + CHUNKED
                        + "HEAD / HTTP/1.0\r\n\r\n");
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        var client = new RecordedPeer(FuzzInputs.inPieces(input));
        try {
            responder.serve(client);
        } catch (IOException refused) {
            client.out().reset();
        }
        return isResponse(input) || client.out().toString(ISO_8859_1).contains(" 200 OK");
    }

    private static boolean isResponse(byte[] input) {
        try {
            BackendResponse response =
                    BackendResponse.read(new RecordedPeer(FuzzInputs.inPieces(input)));
            var _ = response.fields();
            InputStream rest = response.isUpgrade() ? response.connection().in() : response.body();
            assertThat(rest.readAllBytes().length).isLessThan(input.length);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public long maxAllocatedBytes(int inputBytes) {
        return (512 << 10) + 500L * inputBytes;
    }
}
