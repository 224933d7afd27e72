package io.leme.gateway.http.request;

import io.leme.machinery.meta.status.ApiErrors;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/// The path in the target of a request, as Go's server reads it: escapes are decoded once, also
/// those of slashes, and nothing is removed.
public final class RequestPath {
    private RequestPath() {}

    /// @param target as received, with the query; the HTTP engine has refused invalid escapes
    public static String decode(String target) {
        int query = target.indexOf('?');
        String path = query < 0 ? target : target.substring(0, query);
        return path.indexOf('%') < 0
                ? path
                : URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /// Refuses a `..` segment, which an aggregated server or the target of a proxy might resolve to
    /// another path than the one that was authorized. The HTTP engine refuses it unless a slash
    /// beside it is escaped.
    ///
    /// @param path decoded
    static void requireNoParentSegment(String path) {
        if (path.contains("/../") || path.endsWith("/..")) {
            throw ApiErrors.badRequest("Invalid request path");
        }
    }
}
