package io.leme.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Calls handlers of documents without a server.
public final class GetRequests {
    private GetRequests() {}

    /// The body of the reply; each byte is one character.
    public static String text(Handler handler, String path, String accept) {
        var request = new TestRequest("GET", path).headers(Map.of("accept", accept));
        var reply = (Reply.Full) handler.handle(request.exchange());
        return new String(reply.body(), StandardCharsets.ISO_8859_1);
    }

    public static ObjectNode json(Handler handler, String path) throws IOException {
        return JsonText.parseStored(
                text(handler, path, "application/json").getBytes(StandardCharsets.ISO_8859_1));
    }
}
