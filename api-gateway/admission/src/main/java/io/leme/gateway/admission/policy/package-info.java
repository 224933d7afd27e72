/// Admission policies: rules of users, written in CEL, that validate or change objects. A policy
/// takes effect through its bindings, which may narrow down the requests and name parameters.
///
/// [ValidatingPolicies] and [MutatingPolicies] are the plugins. [PolicyPlugin] keeps the policies
/// with their bindings, and [PolicyEvaluation] decides which of them are about a request and gives
/// them their variables. `PolicyExpressionCheck` and [ParameterPermissions] admit the policies and
/// bindings themselves.
@NullMarked
package io.leme.gateway.admission.policy;

import org.jspecify.annotations.NullMarked;
