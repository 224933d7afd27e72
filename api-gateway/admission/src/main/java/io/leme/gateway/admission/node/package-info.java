/// Plugins for nodes: restrictions on kubelets, the taint of new nodes, and the tolerations,
/// topology labels and runtime classes of pods.
@NullMarked
package io.leme.gateway.admission.node;

import org.jspecify.annotations.NullMarked;
