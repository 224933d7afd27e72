/// The part of scheduling that concerns volumes: kube-scheduler's VolumeRestrictions,
/// NodeVolumeLimits, VolumeBinding and VolumeZone.
///
/// A delayed claim is an unbound claim whose class has the binding mode `WaitForFirstConsumer`. The
/// scheduler decides together with the node whether it gets an existing volume or a new one. The
/// volume binder and the provisioner carry that out, and only then is the pod bound.
@NullMarked
package io.leme.controllers.scheduler.volume;

import org.jspecify.annotations.NullMarked;
