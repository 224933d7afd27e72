/// The built-in kinds. Most of them are described by tables: `kinds.txt` has their names, verbs and
/// columns, `rules.txt` and `kind-rules.txt` their validation rules.
///
/// Rules that a table can't describe are in the subpackages: `core` has kinds with a strategy
/// class, the others the rules of kinds of the table. To add a kind, add a block to `kinds.txt`,
/// and its rules, if it has any, to those tables or to `KindRulesByName`. Defaults, errors and
/// columns are exactly those of Kubernetes, because users search for them.
@NullMarked
package io.leme.gateway.kind;

import org.jspecify.annotations.NullMarked;
