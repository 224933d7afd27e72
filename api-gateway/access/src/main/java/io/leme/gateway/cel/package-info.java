/// Validation rules of custom resources (`x-kubernetes-validations`), written in the Common
/// Expression Language (CEL).
///
/// A rule is an expression that must be true for `self`, the value of the schema that contains the
/// rule. A transition rule also reads `oldSelf`, the previous value.
///
/// A definition is refused if a rule does not compile against the types of the schema, or if the
/// estimated cost of its rules exceeds Kubernetes' limits. The estimate follows from the size
/// limits in the schema. Expressions read their variables only, and always terminate:
/// [io.leme.gateway.cel.RuntimeCostBudget] also counts the steps of each evaluation, in a unit of
/// our own.
@NullMarked
package io.leme.gateway.cel;

import org.jspecify.annotations.NullMarked;
