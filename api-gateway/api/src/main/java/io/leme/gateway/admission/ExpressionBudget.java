package io.leme.gateway.admission;

/// The steps that several expressions may take together, besides the limit for each of them. The
/// numbers are those of kube-apiserver's cost budgets.
///
/// Confined to the thread of a request.
public final class ExpressionBudget {
    /// Why the expressions fail as a whole.
    public static final String EXHAUSTED =
            "validation failed due to running out of cost budget, no further validation rules will"
                    + " be run";

    private static final long STEPS_OF_MATCH_CONDITIONS = 2_500_000;
    private static final long STEPS_OF_RULES = 10_000_000;

    private long leftSteps;

    private ExpressionBudget(long steps) {
        this.leftSteps = steps;
    }

    /// For the match conditions of a webhook or a policy.
    public static ExpressionBudget ofMatchConditions() {
        return new ExpressionBudget(STEPS_OF_MATCH_CONDITIONS);
    }

    /// For all validations of a policy, for its audit annotations, or for one mutation.
    public static ExpressionBudget ofRules() {
        return new ExpressionBudget(STEPS_OF_RULES);
    }

    public void charge(long steps) {
        leftSteps -= steps;
    }

    public boolean isExhausted() {
        return leftSteps < 0;
    }
}
