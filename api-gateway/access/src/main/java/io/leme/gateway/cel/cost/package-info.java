/// Estimates the maximum cost of CEL expressions before there are values, as cel-go and Kubernetes
/// do.
///
/// The units and limits are those of Kubernetes, so that both accept the same rules. Sizes come
/// from `cel.schema`.
@NullMarked
package io.leme.gateway.cel.cost;

import org.jspecify.annotations.NullMarked;
