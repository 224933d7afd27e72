/// The DaemonSet controller. It creates one pod for each node that a set selects, and leaves the
/// binding to the scheduler: the pod's node affinity names that node. A pod is *updated* if it was
/// made from the present template, and *outdated* otherwise.
@NullMarked
package io.leme.controllers.daemonset;

import org.jspecify.annotations.NullMarked;
