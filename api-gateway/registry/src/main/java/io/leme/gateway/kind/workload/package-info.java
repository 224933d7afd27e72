/// The rules of pods and of the kinds that create, scale or protect them: deployments, stateful
/// sets, daemon sets, jobs, autoscalers and disruption budgets.
@NullMarked
package io.leme.gateway.kind.workload;

import org.jspecify.annotations.NullMarked;
