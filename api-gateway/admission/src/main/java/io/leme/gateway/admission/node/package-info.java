/// Plugins about nodes: what kubelets may change, the state of new nodes, and what pods get because
/// of the nodes that they are for.
///
/// Called through the chain in `admission`.
@NullMarked
package io.leme.gateway.admission.node;

import org.jspecify.annotations.NullMarked;
