/// Writes the status of PodDisruptionBudgets, from which the eviction subresource decides.
///
/// An eviction lowers `disruptionsAllowed` and enters its pod in `disruptedPods` before it deletes
/// the pod. The status is written only on the version from which it was computed, so no eviction is
/// overlooked.
@NullMarked
package io.leme.controllers.disruption;

import org.jspecify.annotations.NullMarked;
