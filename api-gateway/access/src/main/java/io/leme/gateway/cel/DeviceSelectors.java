package io.leme.gateway.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.bundle.Cel;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypes;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelExtensions;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelRuntime;
import io.leme.gateway.cel.library.EvaluationErrorText;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Checks and evaluates the expressions by which resource claims and device classes select devices.
///
/// Threads: any.
public final class DeviceSelectors {
    private static final Cel LANGUAGE =
            CelLanguage.builder()
                    .addCompilerLibraries(CelExtensions.bindings())
                    .addVar("device", SimpleType.DYN)
                    .build();

    private static final int MAX_PROGRAMS = 256;

    /// By expression; emptied when it is full.
    private final Map<String, CelRuntime.Program> programs = new ConcurrentHashMap<>();

    private final LongSupplier nanoTime;

    /// @param nanoTime limits the time of an evaluation
    public DeviceSelectors(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /// @param device an entry of `spec.devices` of a ResourceSlice
    /// @throws ApiException BadRequest, with the error of the expression
    public boolean matches(String expression, String driver, JsonNode device) {
        var budget = new RuntimeCostBudget(nanoTime);
        try {
            Object result =
                    program(expression)
                            .trace(Map.of("device", DeviceVariable.of(driver, device)), budget);
            if (result instanceof Boolean matches) {
                return matches;
            }
            throw ApiErrors.badRequest("CEL result could not be converted to bool");
        } catch (CelValidationException wrong) {
            throw ApiErrors.badRequest(CelLanguage.problem(LANGUAGE, expression, wrong));
        } catch (CelEvaluationException | RuntimeCostBudget.CostExceededException failure) {
            throw ApiErrors.badRequest(
                    failure instanceof CelEvaluationException error && !budget.isRuleLimitExceeded()
                            ? EvaluationErrorText.of(error)
                            : "operation cancelled: actual cost limit exceeded");
        }
    }

    private CelRuntime.Program program(String expression)
            throws CelValidationException, CelEvaluationException {
        CelRuntime.Program program = programs.get(expression);
        if (program == null) {
            program = LANGUAGE.createProgram(LANGUAGE.compile(expression).getAst());
            if (programs.size() >= MAX_PROGRAMS) {
                programs.clear();
            }
            programs.put(expression, program);
        }
        return program;
    }

    /// Empty if the expression compiles to a condition.
    public static List<String> problems(String expression) {
        try {
            CelType type = LANGUAGE.compile(expression).getAst().getResultType();
            return type.equals(SimpleType.BOOL) || type.equals(SimpleType.DYN)
                    ? List.of()
                    : List.of(
                            "must evaluate to bool or the unknown type, not "
                                    + CelTypes.format(type));
        } catch (CelValidationException wrong) {
            return List.of(
                    "compilation failed: " + CelLanguage.problem(LANGUAGE, expression, wrong));
        }
    }
}
