/// Validation of structures that several kinds contain, such as names and label selectors, beyond
/// the rules for single fields in `rules.txt`: uniqueness, and fields that depend on each other.
///
/// Each class validates one structure. Paths, reasons and texts of errors, and their order, are
/// those of Kubernetes, because users search for them. Only [SubresourceWrites] changes objects.
///
/// Called by the rules of the kinds.
@NullMarked
package io.leme.gateway.kind.validation;

import org.jspecify.annotations.NullMarked;
