package io.leme.gateway.cel.library;

import static io.leme.gateway.cel.library.OperandType.TEXT;
import static io.leme.gateway.cel.library.OperandType.URL;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import io.leme.machinery.meta.format.RequestUri;
import java.util.List;

/// Kubernetes' URL library for absolute URIs and absolute paths: `url` and `isURL`, and the getters
/// of their parts.
final class UrlFunctions {
    private static final CelType PARAMETERS =
            MapType.create(SimpleType.STRING, ListType.create(SimpleType.STRING));

    private UrlFunctions() {}

    static List<LibraryFunction> all() {
        return List.of(
                LibraryFunction.global("url", TEXT, URL.type(), UrlFunctions::url),
                LibraryFunction.global(
                        "isURL", TEXT, SimpleType.BOOL, text -> RequestUri.parse(text).isPresent()),
                LibraryFunction.member(URL, "getScheme", SimpleType.STRING, RequestUri::scheme),
                LibraryFunction.member(URL, "getHost", SimpleType.STRING, RequestUri::authority),
                LibraryFunction.member(URL, "getHostname", SimpleType.STRING, RequestUri::hostname),
                LibraryFunction.member(URL, "getPort", SimpleType.STRING, RequestUri::port),
                LibraryFunction.member(URL, "getEscapedPath", SimpleType.STRING, RequestUri::path),
                LibraryFunction.member(URL, "getQuery", PARAMETERS, RequestUri::parameters));
    }

    private static RequestUri url(String text) {
        return RequestUri.parse(text)
                .orElseThrow(() ->
                        new CallFailedException(
                                "URL parse error during conversion from string: parse \""
                                        + text
                                        + "\": invalid URI for request"));
    }
}
