package io.leme.gateway.cel.library;

import static io.leme.gateway.cel.library.OperandType.TEXT;
import static io.leme.gateway.cel.library.OperandType.URL;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import io.leme.machinery.meta.format.RequestUri;
import java.util.List;
import java.util.stream.Stream;

/// All functions that Kubernetes adds to CEL.
public final class FunctionLibrary {
    private static final List<LibraryFunction> FUNCTIONS =
            LibraryFunction.mergeOverloads(
                    Stream.of(
                                    ListFunctions.all(),
                                    RegexFunctions.all(),
                                    QuantityFunctions.all(),
                                    IpFunctions.all(),
                                    UrlFunctions.all(),
                                    FormatFunctions.all(),
                                    SemverFunctions.all())
                            .flatMap(List::stream)
                            .toList());

    private static final List<LibraryFunction> OF_REQUESTS =
            LibraryFunction.mergeOverloads(
                    Stream.concat(
                                    AuthorizerFunctions.all().stream(),
                                    Stream.of(
                                            LibraryFunction.global(
                                                    "jsonpatch.escapeKey",
                                                    OperandType.TEXT,
                                                    SimpleType.STRING,
                                                    key ->
                                                            key.replace("~", "~0")
                                                                    .replace("/", "~1"))))
                            .toList());

    private FunctionLibrary() {}

    /// Declares the functions for the checker, and binds them for the evaluation.
    public static void addTo(CelBuilder builder) {
        add(FUNCTIONS, builder);
    }

    /// Adds the functions that only webhooks and policies have.
    public static void addForRequests(CelBuilder builder) {
        add(OF_REQUESTS, builder);
    }

    private static void add(List<LibraryFunction> functions, CelBuilder builder) {
        for (LibraryFunction each : functions) {
            builder.addFunctionDeclarations(each.declaration())
                    .addFunctionBindings(
                            CelFunctionBinding.fromOverloads(
                                    each.declaration().name(), each.bindings()));
        }
    }

    /// Kubernetes' URL library for absolute URIs and absolute paths: `url` and `isURL`, and the getters
    /// of their parts.
    static final class UrlFunctions {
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
}
