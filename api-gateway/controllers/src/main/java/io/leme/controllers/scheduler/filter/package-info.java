/// The filters of kube-scheduler's default profile, except those for volumes. A filter is built for
/// one attempt to schedule one pod, and then says of each node why the pod can't run there.
@NullMarked
package io.leme.controllers.scheduler.filter;

import org.jspecify.annotations.NullMarked;
