/// The rules of pods and of the kinds that create, scale or protect them: deployments, stateful
/// sets, daemon sets, jobs and disruption budgets. Also the conversion of `autoscaling/v1`.
@NullMarked
package io.leme.gateway.kind.workload;

import org.jspecify.annotations.NullMarked;
