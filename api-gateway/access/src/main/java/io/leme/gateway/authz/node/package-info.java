/// The authorization mode `Node`: a kubelet may read the objects that the pods of its node need.
///
/// The **graph** has an edge from each object to the node that uses it, and from volumes and their
/// secrets to their claims. Invariants: the mode never denies. Mirror pods, which kubelets create
/// themselves, give access to nothing. What kubelets write is limited by `admission.node`.
@NullMarked
package io.leme.gateway.authz.node;

import org.jspecify.annotations.NullMarked;
