/// Estimates the maximum cost of CEL expressions before there are values, as cel-go and Kubernetes
/// do.
///
/// The units and limits are those of Kubernetes, so that both accept the same rules. Sizes come
/// from `registry.cel.schema`.
///
/// Called when rules are compiled and definitions are validated.
@NullMarked
package io.leme.gateway.cel.cost;

import org.jspecify.annotations.NullMarked;
