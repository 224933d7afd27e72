/// Rolls out Deployments by creating and scaling ReplicaSets.
///
/// A revision is a ReplicaSet of a Deployment. The current revision is the oldest one whose pod
/// template equals the Deployment's; all others are old. A revision is active while its spec asks
/// for pods. The hash in a name plays no part in this, so Kubernetes' controller and this one
/// continue each other's rollouts although their hashes differ.
@NullMarked
package io.leme.controllers.deployment;

import org.jspecify.annotations.NullMarked;
