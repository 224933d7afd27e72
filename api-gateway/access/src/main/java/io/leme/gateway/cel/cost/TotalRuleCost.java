package io.leme.gateway.cel.cost;

import io.leme.gateway.cel.schema.SizeEstimate;
import io.leme.machinery.meta.status.FieldError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Checks the estimated cost of the rules in one version of a definition against Kubernetes'
/// limits, for each rule and in total.
public final class TotalRuleCost {
    public static final long MAX_OF_EXPRESSION = 10_000_000;
    public static final long MAX_OF_VERSION = 100_000_000;

    /// How many of the most expensive expressions an error names, if they exceed the threshold
    /// below.
    private static final int NAMED = 4;

    private static final long WORTH_NAMING = MAX_OF_VERSION / 100;
    private static final int FACTOR_SHOWN = 100;
    private static final double FACTOR_ROUNDED = 1.5;

    private final List<Part> dear = new ArrayList<>();
    private long total;

    private record Part(String path, long cost) {}

    /// Adds the cost of an expression.
    ///
    /// @param what kind of expression, for the error message
    /// @return an error if the expression exceeds its own limit
    public Optional<FieldError> add(String what, String path, long cost) {
        total = SizeEstimate.sum(total, cost);
        if (cost >= WORTH_NAMING) {
            dear.add(new Part(path, cost));
        }
        return cost <= MAX_OF_EXPRESSION
                ? Optional.empty()
                : Optional.of(
                        exceeded(path, "estimated " + what + " cost", cost, MAX_OF_EXPRESSION));
    }

    /// @param path of the schema
    /// @return errors if the total exceeds the limit
    public List<FieldError> problems(String path) {
        List<FieldError> errors = new ArrayList<>();
        if (total > MAX_OF_VERSION) {
            dear.stream()
                    .sorted(Comparator.comparingLong(Part::cost).reversed())
                    .limit(NAMED)
                    .map(each ->
                            FieldError.forbidden(
                                    each.path(),
                                    "contributed to estimated rule cost total exceeding cost limit"
                                            + " for entire OpenAPIv3 schema"))
                    .forEach(errors::add);
            errors.add(
                    exceeded(
                            path,
                            "x-kubernetes-validations estimated rule cost total for entire"
                                    + " OpenAPIv3 schema",
                            total,
                            MAX_OF_VERSION));
        }
        return errors;
    }

    private static FieldError exceeded(String path, String what, long cost, long limit) {
        return FieldError.forbidden(
                path,
                what
                        + " exceeds budget by factor of "
                        + factor((double) cost / limit)
                        + " (try simplifying the rule, or adding maxItems, maxProperties, and"
                        + " maxLength where arrays, maps, and strings are declared)");
    }

    private static String factor(double factor) {
        if (factor > FACTOR_SHOWN) {
            return "more than 100x";
        }
        return String.format(Locale.ROOT, factor < FACTOR_ROUNDED ? "%fx" : "%.1fx", factor);
    }
}
