package io.leme.gateway.cel;

import dev.cel.common.ast.CelExpr;
import dev.cel.runtime.CelEvaluationListener;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.function.LongSupplier;

/// The runtime cost limit for the rules of one object: steps for each rule, steps for all rules,
/// and time. A step is the evaluation of an expression node, plus one for every ten characters or
/// elements of its value.
///
/// Confined to the thread that validates the object.
final class RuntimeCostBudget implements CelEvaluationListener {
    static final long MAX_STEPS_OF_RULE = 1_000_000;
    static final long MAX_STEPS_OF_OBJECT = 10_000_000;
    private static final Duration MAX_TIME = Duration.ofSeconds(5);
    private static final int ELEMENTS_OF_STEP = 10;

    private final LongSupplier nanoClock;
    private final long endNanos;
    private long stepsOfObject;
    private long stepsOfRule;

    RuntimeCostBudget(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
        this.endNanos = nanoClock.getAsLong() + MAX_TIME.toNanos();
    }

    /// Aborts the evaluation. Logical operators may treat it as an error of an operand and
    /// continue; then the next step throws it again, and the caller checks the budget itself.
    static final class CostExceededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        CostExceededException() {
            super("operation cancelled: actual cost limit exceeded", null, false, false);
        }
    }

    void beginRule() {
        stepsOfRule = 0;
    }

    /// The steps of all rules so far.
    long steps() {
        return stepsOfObject;
    }

    boolean isRuleLimitExceeded() {
        return stepsOfRule > MAX_STEPS_OF_RULE || isExceeded();
    }

    /// Whether the limits for the whole object are exceeded.
    boolean isExceeded() {
        return stepsOfObject > MAX_STEPS_OF_OBJECT || nanoClock.getAsLong() - endNanos > 0;
    }

    @Override
    public void callback(CelExpr expression, Object value) {
        long steps = 1L + size(value) / ELEMENTS_OF_STEP;
        stepsOfRule += steps;
        stepsOfObject += steps;
        if (isRuleLimitExceeded()) {
            throw new CostExceededException();
        }
    }

    private static int size(Object value) {
        return switch (value) {
            case CharSequence text -> text.length();
            case Collection<?> list -> list.size();
            case Map<?, ?> map -> map.size();
            default -> 0;
        };
    }
}
