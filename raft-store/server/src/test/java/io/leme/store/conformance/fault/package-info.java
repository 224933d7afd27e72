/// Faults and changes with one expected outcome, such as a term that must not change. Random faults
/// under load, and the checks of their histories, are in `leme bench verify`.
@NullMarked
package io.leme.store.conformance.fault;

import org.jspecify.annotations.NullMarked;
