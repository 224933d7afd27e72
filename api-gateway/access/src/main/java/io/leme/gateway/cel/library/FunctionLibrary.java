package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.TEXT;
import static io.leme.gateway.cel.library.OperandType.URL;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.runtime.CelFunctionBinding;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.format.RequestUri;
import java.util.List;
import java.util.Optional;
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
            LibraryFunction.mergeOverloads(AuthorizerFunctions.all());

    private static final LibraryFunction ESCAPE_KEY =
            global(
                    "jsonpatch.escapeKey",
                    TEXT,
                    STRING,
                    key -> key.replace("~", "~0").replace("/", "~1"));

    private FunctionLibrary() {}

    /// For variables; empty if the text is not a quantity.
    public static Optional<Object> quantity(String text) {
        return Quantity.amount(text).map(QuantityFunctions.Amount::of);
    }

    /// For variables; empty if the text is not a semantic version.
    public static Optional<Object> version(String text) {
        return SemanticVersion.parse(text, false).map(Object.class::cast);
    }

    /// Declares the functions for the checker, and binds them for the evaluation.
    public static void addTo(CelBuilder builder) {
        add(FUNCTIONS, builder);
    }

    /// Adds the functions that only webhooks and policies have.
    public static void addForRequests(CelBuilder builder) {
        add(OF_REQUESTS, builder);
        add(List.of(ESCAPE_KEY), builder);
    }

    private static void add(List<LibraryFunction> functions, CelBuilder builder) {
        for (LibraryFunction each : functions) {
            builder.addFunctionDeclarations(each.declaration())
                    .addFunctionBindings(
                            CelFunctionBinding.fromOverloads(
                                    each.declaration().name(), each.bindings()));
        }
    }

    /// Kubernetes' URL library for absolute URIs and absolute paths: `url` and `isURL`, and the
    /// getters of their parts.
    static final class UrlFunctions {
        private static final CelType PARAMETERS = MapType.create(STRING, ListType.create(STRING));

        private UrlFunctions() {}

        static List<LibraryFunction> all() {
            return List.of(
                    global("url", TEXT, URL.type(), UrlFunctions::url),
                    global("isURL", TEXT, BOOL, text -> RequestUri.parse(text).isPresent()),
                    member(URL, "getScheme", STRING, RequestUri::scheme),
                    member(URL, "getHost", STRING, RequestUri::authority),
                    member(URL, "getHostname", STRING, RequestUri::hostname),
                    member(URL, "getPort", STRING, RequestUri::port),
                    member(URL, "getEscapedPath", STRING, RequestUri::path),
                    member(URL, "getQuery", PARAMETERS, RequestUri::parameters));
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
