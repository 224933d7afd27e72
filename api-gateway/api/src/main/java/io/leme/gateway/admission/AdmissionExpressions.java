package io.leme.gateway.admission;

import java.util.Map;

/// Compiles the CEL expressions of webhooks and policies.
public interface AdmissionExpressions {
    /// The type that an expression has to have.
    enum ResultType {
        BOOLEAN,
        TEXT,
        /// The value of an audit annotation. The result is a text, which is empty for `null`.
        TEXT_OR_NULL,
        /// A part of an object, such as `Object{spec: Object.spec{replicas: 3}}`. The result is a
        /// JSON tree.
        CONFIGURATION,
        /// A list of `JSONPatch` values. The result is a JSON tree.
        PATCH,
        ANY
    }

    /// A compiled expression.
    interface Expression {
        /// Evaluates the expression.
        ///
        /// @param variables JSON trees, and results of other expressions, by their names; the trees
        ///   are replaced by converted ones, for further expressions
        /// @param budget is charged the steps that it has taken
        /// @throws EvaluationException if it fails, or takes too long
        Object evaluate(Map<String, Object> variables, ExpressionBudget budget)
                throws EvaluationException;
    }

    /// Checks the expressions of a policy or webhook that is written: they may use only what it
    /// declares, and the type of their result has to be known.
    interface Scope {
        /// Adds a variable. If its expression does not compile, it has any type.
        void declare(String name, String expression);

        /// @throws EvaluationException if it does not compile, or has another type
        void check(String expression, ResultType type) throws EvaluationException;
    }

    /// An expression does not compile, or its evaluation failed.
    final class EvaluationException extends Exception {
        private static final long serialVersionUID = 1L;

        public EvaluationException(String message) {
            super(message, null, false, false);
        }
    }

    /// @throws EvaluationException if it does not compile, or has another type
    Expression compile(String text, ResultType type) throws EvaluationException;

    /// Compiles an expression of a stored object. One that does not compile fails at each
    /// evaluation: only a writer that bypassed validation can have stored it.
    default Expression compileStored(String text, ResultType type) {
        try {
            return compile(text, type);
        } catch (EvaluationException invalid) {
            return (_, _) -> {
                throw invalid;
            };
        }
    }

    Scope scope(boolean hasParameters);
}
