/// The built-in kinds. Most of them are described by tables: `kinds.txt` has their names, verbs and
/// columns, `rules.txt` the validation rules of single fields.
///
/// Rules that a table can't describe are in the subpackages: `core` has kinds with a strategy
/// class, the others the rules of kinds of the table. To add a kind, add a block to `kinds.txt`,
/// and its rules, if it has any, to the list of rules by kind name. Defaults, errors and columns
/// are exactly those of Kubernetes, because users search for them.
///
/// Called once, by the wiring of the gateway.
@NullMarked
package io.leme.gateway.kind;

import org.jspecify.annotations.NullMarked;
