/// Dynamic resource allocation, as kube-scheduler's plugin DynamicResources does it: finds devices
/// in ResourceSlices for the claims of a pod, and writes them into the claims before the pod is
/// bound.
///
/// A device is in use while a claim in the informer has it, or a plan that is not written yet. A
/// plan is released only when the informer has seen its writes, and plans are read before the
/// informer. So no device is given twice, and nothing but the claims must survive a restart.
@NullMarked
package io.leme.controllers.scheduler.device;

import org.jspecify.annotations.NullMarked;
