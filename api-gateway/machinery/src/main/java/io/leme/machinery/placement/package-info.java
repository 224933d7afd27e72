/// The rules for whether a pod may run on a node: node selectors, taints, resources and host ports.
/// The records are immutable. They are parsed once from an object, and can then be matched against
/// many nodes.
@NullMarked
package io.leme.machinery.placement;

import org.jspecify.annotations.NullMarked;
