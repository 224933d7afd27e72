package io.leme.gateway.cel.library;

import dev.cel.bundle.CelBuilder;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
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
}
