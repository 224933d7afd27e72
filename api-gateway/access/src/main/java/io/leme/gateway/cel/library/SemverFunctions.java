package io.leme.gateway.cel.library;

import static dev.cel.common.types.SimpleType.BOOL;
import static dev.cel.common.types.SimpleType.INT;
import static dev.cel.common.types.SimpleType.STRING;
import static io.leme.gateway.cel.library.LibraryFunction.global;
import static io.leme.gateway.cel.library.LibraryFunction.member;
import static io.leme.gateway.cel.library.OperandType.TEXT;
import static io.leme.gateway.cel.library.OperandType.VERSION;

import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import java.util.List;
import java.util.regex.Pattern;

/// Kubernetes' semver library: `semver` and `isSemver`, and the methods `major`, `minor`, `patch`,
/// `compareTo`, `isLessThan` and `isGreaterThan`.
final class SemverFunctions {
    private static final List<String> NUMBERS = List.of("major", "minor", "patch");
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");

    private SemverFunctions() {}

    static List<LibraryFunction> all() {
        return List.of(
                global("semver", TEXT, VERSION.type(), text -> version(text, false)),
                tolerant("semver", VERSION.type(), SemverFunctions::version),
                global("isSemver", TEXT, BOOL, text -> isVersion(text, false)),
                tolerant("isSemver", BOOL, SemverFunctions::isVersion),
                number("major", 0),
                number("minor", 1),
                number("patch", 2),
                member(
                        VERSION,
                        "compareTo",
                        VERSION,
                        INT,
                        (a, b) -> (long) Integer.signum(a.compareTo(b))),
                member(VERSION, "isLessThan", VERSION, BOOL, (a, b) -> a.compareTo(b) < 0),
                member(VERSION, "isGreaterThan", VERSION, BOOL, (a, b) -> a.compareTo(b) > 0));
    }

    private static LibraryFunction number(String name, int position) {
        return member(
                VERSION, name, INT, version -> version.numbers().get(position).longValueExact());
    }

    private static LibraryFunction tolerant(
            String name, CelType result, CelFunctionOverload.Binary<String, Boolean> body) {
        String overload = name + "_string_bool";
        return LibraryFunction.of(
                name,
                CelOverloadDecl.newGlobalOverload(overload, result, STRING, BOOL),
                CelFunctionBinding.from(overload, String.class, Boolean.class, body));
    }

    private static boolean isVersion(String text, boolean tolerant) {
        return SemanticVersion.parse(text, tolerant).isPresent();
    }

    private static String problem(String text) {
        if (text.isEmpty()) {
            return "Version string empty";
        }
        String[] parts = text.split("\\.", NUMBERS.size());
        if (parts.length < NUMBERS.size()) {
            return "No Major.Minor.Patch elements found";
        }
        for (int i = 0; i < parts.length; i++) {
            String number = parts[i].split("[-+]", 2)[0];
            if (!DIGITS.matcher(number).matches()) {
                return "Invalid character(s) found in %s number \"%s\""
                        .formatted(NUMBERS.get(i), number);
            }
        }
        return "'" + text + "' is not a semantic version";
    }

    private static SemanticVersion version(String text, boolean tolerant) {
        return SemanticVersion.parse(text, tolerant)
                .orElseThrow(() -> new CallFailedException(problem(text)));
    }
}
