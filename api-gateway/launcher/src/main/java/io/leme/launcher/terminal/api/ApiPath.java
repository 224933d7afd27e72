package io.leme.launcher.terminal.api;

import io.leme.common.cli.UsageException;
import io.leme.machinery.meta.status.GoText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/// The path and the query of a request.
///
/// @param text escaped, and begins with a slash
public record ApiPath(String text) {
    public ApiPath {
        if (!text.startsWith("/")) {
            throw new UsageException("not a path of the API: " + text);
        }
    }

    /// Adds a segment, which is escaped. It must come before any parameter.
    public ApiPath child(String segment) {
        if (segment.isEmpty()
                || segment.equals(".")
                || segment.equals("..")
                || segment.contains("/")) {
            throw new UsageException(GoText.quoted(segment) + " is not a name");
        }
        return new ApiPath(text + "/" + escaped(segment));
    }

    /// Adds a parameter, unless its value is empty.
    public ApiPath with(String parameter, String value) {
        return value.isEmpty()
                ? this
                : new ApiPath(
                        text + (text.contains("?") ? "&" : "?") + parameter + "=" + escaped(value));
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
