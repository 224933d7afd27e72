package io.leme.gateway.cel;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.extensions.CelExtensions;
import dev.cel.extensions.CelListsExtensions;
import dev.cel.parser.CelStandardMacro;
import io.leme.gateway.admission.AdmissionExpressions.EvaluationException;
import io.leme.gateway.cel.library.FunctionLibrary;
import java.util.EnumSet;
import java.util.regex.Pattern;

/// The expression language of Kubernetes: CEL with its extensions and limits.
public final class CelLanguage {
    /// Maximum length of an expression; typical ones have a few hundred characters.
    static final int MAX_CHARACTERS = 16 * 1024;

    private static final int MAX_DEPTH = 64;
    private static final int MAX_NODES = 20_000;
    private static final int MAX_PATTERN_SIZE = 10_000;

    private static final CelOptions OPTIONS =
            CelOptions.current()
                    .enableHeterogeneousNumericComparisons(true)
                    .maxExpressionCodePointSize(MAX_CHARACTERS)
                    .maxParseRecursionDepth(MAX_DEPTH)
                    .maxParseExpressionNodeCount(MAX_NODES)
                    .maxRegexProgramSize(MAX_PATTERN_SIZE)
                    .comprehensionMaxIterations((int) RuntimeCostBudget.MAX_STEPS_OF_RULE)
                    .build();

    private static final Pattern POSITION = Pattern.compile("(?m)^(ERROR: <input>:\\d+:\\d+: )");

    /// The text that CEL for Java adds to an error, and CEL for Go does not.
    private static final Pattern CANDIDATES =
            Pattern.compile("(?m)(?<=\\)') \\(candidates: .*\\)$");

    private CelLanguage() {}

    /// The text of an error in an expression, as Kubernetes has it: an error of the parser says so.
    static String problem(Cel language, String expression, CelValidationException wrong) {
        String text = CANDIDATES.matcher(String.valueOf(wrong.getMessage())).replaceAll("");
        return language.parse(expression).hasError()
                ? POSITION.matcher(text).replaceAll("$1Syntax error: ")
                : text;
    }

    static EvaluationException compileError(Cel language, String expression, Exception wrong) {
        String why =
                wrong instanceof CelValidationException invalid
                        ? problem(language, expression, invalid)
                        : wrong.getMessage();
        return new EvaluationException("compilation failed: " + why);
    }

    /// The language without variables.
    public static CelBuilder builder() {
        // The library has a bounded `lists.range`.
        CelListsExtensions lists =
                CelExtensions.lists(
                        EnumSet.complementOf(EnumSet.of(CelListsExtensions.Function.RANGE)));
        CelBuilder builder =
                CelFactory.plannerCelBuilder()
                        .setOptions(OPTIONS)
                        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
                        .addCompilerLibraries(
                                CelExtensions.strings(),
                                CelExtensions.sets(),
                                lists,
                                CelExtensions.optional(),
                                CelExtensions.comprehensions())
                        .addRuntimeLibraries(
                                CelExtensions.strings(),
                                CelExtensions.sets(),
                                lists,
                                CelExtensions.optional(),
                                CelExtensions.comprehensions());
        FunctionLibrary.addTo(builder);
        return builder;
    }
}
