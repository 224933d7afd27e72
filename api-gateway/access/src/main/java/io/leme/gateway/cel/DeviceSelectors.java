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
import io.leme.gateway.cel.library.FunctionLibrary;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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

    /// The value of `device` in a selector.
    private static final class DeviceVariable {
        private DeviceVariable() {}

        /// @param device an entry of `spec.devices` of a ResourceSlice
        static Map<String, Object> of(String driver, JsonNode device) {
            return Map.of(
                    "driver",
                    driver,
                    "allowMultipleAllocations",
                    device.path("allowMultipleAllocations").asBoolean(),
                    "attributes",
                    new Domains(driver, device.path("attributes"), DeviceVariable::attribute),
                    "capacity",
                    new Domains(
                            driver,
                            device.path("capacity"),
                            each -> FunctionLibrary.quantity(each.path("value").asText())));
        }

        private static Optional<Object> attribute(JsonNode value) {
            if (value.has("version")) {
                return FunctionLibrary.version(value.path("version").asText());
            }
            if (value.has("int")) {
                return Optional.of(value.path("int").asLong());
            }
            return Optional.of(
                    value.has("bool")
                            ? value.path("bool").asBoolean()
                            : value.path("string").asText());
        }

        /// Values by domain and name. A name without a domain has that of the driver, and an
        /// unknown domain has no values.
        private static final class Domains extends AbstractMap<String, Map<String, Object>> {
            private final Map<String, Map<String, Object>> known = new HashMap<>();

            Domains(String driver, JsonNode values, Function<JsonNode, Optional<Object>> convert) {
                for (Map.Entry<String, JsonNode> each : values.properties()) {
                    int slash = each.getKey().indexOf('/');
                    String domain = slash < 0 ? driver : each.getKey().substring(0, slash);
                    Map<String, Object> named = known.computeIfAbsent(domain, _ -> new HashMap<>());
                    convert.apply(each.getValue())
                            .ifPresent(
                                    value -> named.put(each.getKey().substring(slash + 1), value));
                }
            }

            @Override
            public Map<String, Object> get(Object domain) {
                return known.getOrDefault(domain, Map.of());
            }

            @Override
            public boolean containsKey(Object domain) {
                return true;
            }

            @Override
            public Set<Map.Entry<String, Map<String, Object>>> entrySet() {
                return known.entrySet();
            }
        }
    }
}
