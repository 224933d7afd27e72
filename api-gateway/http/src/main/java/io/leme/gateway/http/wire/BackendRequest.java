package io.leme.gateway.http.wire;

import io.leme.gateway.http.HttpField;
import io.leme.machinery.meta.status.ApiErrors;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// An HTTP/1.1 request, after which the connection is closed or upgraded.
///
/// @param target path and query, encoded
/// @param fields with `Host`, and without `Content-Length`
@SuppressWarnings("ArrayRecordComponent") // Requests are sent, and nobody compares them.
public record BackendRequest(String method, String target, List<HttpField> fields, byte[] body) {
    public BackendRequest {
        fields = List.copyOf(fields);
    }

    /// @throws ApiException BadRequest if a part would break its line
    byte[] header() {
        List<String> lines = new ArrayList<>(List.of(method + " " + target + " HTTP/1.1"));
        fields.forEach(field -> lines.add(field.name() + ": " + field.value()));
        if (fields.stream().noneMatch(field -> field.name().equalsIgnoreCase("connection"))) {
            lines.add("Connection: close");
        }
        if (body.length > 0 || !(method.equals("GET") || method.equals("HEAD"))) {
            lines.add("Content-Length: " + body.length);
        }
        if (lines.stream().anyMatch(line -> line.contains("\r") || line.contains("\n"))) {
            throw ApiErrors.badRequest("a header field contains a line break");
        }
        return (String.join("\r\n", lines) + "\r\n\r\n").getBytes(StandardCharsets.UTF_8);
    }
}
