package io.leme.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.request.Query;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Calls handlers of documents without a server.
public final class GetRequests {
    private GetRequests() {}

    /// The body of the reply; each byte is one character.
    public static String text(Handler handler, String path, String accept) {
        Map<String, List<String>> headers = Map.of("accept", List.of(accept));
        var request =
                new Request(
                        "GET",
                        path,
                        path,
                        Query.parse(""),
                        name -> headers.getOrDefault(name, List.of()),
                        headers::keySet,
                        new Credentials(List.of(), Optional.empty()),
                        "",
                        () -> new byte[0]);
        var reply = (Reply.Full) handler.handle(new Exchange(request));
        return new String(reply.body(), StandardCharsets.ISO_8859_1);
    }

    public static ObjectNode json(Handler handler, String path) throws IOException {
        return JsonText.parseStored(
                text(handler, path, "application/json").getBytes(StandardCharsets.ISO_8859_1));
    }
}
