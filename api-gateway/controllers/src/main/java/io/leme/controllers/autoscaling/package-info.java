/// Scales workloads by the resource usage of their pods and by other metrics, as
/// HorizontalPodAutoscalers ask.
///
/// An evaluation has three stages. Each metric proposes a number of replicas, and the highest is
/// the recommendation. The recommendations of a recent window stabilize it. The bounds and the rate
/// policies of the autoscaler limit it.
///
/// As in Kubernetes, past recommendations and rescalings are kept in memory only. After a restart,
/// the present size counts as the last recommendation.
@NullMarked
package io.leme.controllers.autoscaling;

import org.jspecify.annotations.NullMarked;
