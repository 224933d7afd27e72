/// Validation of the built-in kinds. Most rules are in two tables: `rules.txt` has those of a
/// message wherever it occurs, and `kind-rules.txt` those that depend on the kind or on the place
/// in it. [RuleTable] reads both, and the head of `rules.txt` describes their language. The classes
/// named `*Validation` have the checks that it can't express.
///
/// Paths, reasons and texts of errors are those of Kubernetes, because users search for them. Only
/// [SubresourceWrites] and [SecurityProfileAnnotations#copyToFields] change objects.
@NullMarked
package io.leme.gateway.kind.validation;

import org.jspecify.annotations.NullMarked;
