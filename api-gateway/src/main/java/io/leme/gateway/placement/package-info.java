/// The rules for whether a pod may run on a node: node selectors, taints, resources and host ports.
/// The scheduler, the DaemonSet controller, taint eviction, the volume binder and the simulated
/// nodes share them.
///
/// All classes are immutable values. They are parsed once from an object that the API has
/// validated, and can then be matched against many nodes.
@NullMarked
package io.leme.gateway.placement;

import org.jspecify.annotations.NullMarked;
