package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.FORMAT;
import static io.leme.gateway.cel.library.OperandType.TEXT;

import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OptionalType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.ArrayList;
import java.util.List;

/// Kubernetes' format library: `format.NAME()`, `format.named('NAME')`, and `validate`, which
/// returns the problems of a string, or none.
final class FormatFunctions {
    private static final CelType PROBLEMS = OptionalType.create(ListType.create(STRING));

    private FormatFunctions() {}

    static List<LibraryFunction> all() {
        List<LibraryFunction> functions = new ArrayList<>();
        functions.add(
                global(
                        "format.named",
                        TEXT,
                        OptionalType.create(FORMAT.type()),
                        NamedFormat::named));
        functions.add(member(FORMAT, "validate", TEXT, PROBLEMS, NamedFormat::problems));
        for (NamedFormat each : NamedFormat.values()) {
            functions.add(constant(each));
        }
        return functions;
    }

    private static LibraryFunction constant(NamedFormat format) {
        String name = "format." + format.id();
        String overload = "format_" + format.id();
        return LibraryFunction.of(
                name,
                CelOverloadDecl.newGlobalOverload(overload, FORMAT.type(), List.of()),
                CelFunctionBinding.from(overload, List.of(), _ -> format));
    }
}
