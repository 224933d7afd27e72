/// The volume controllers of kube-controller-manager: binding of PersistentVolumes to claims,
/// reclaiming, and the claims of generic ephemeral volumes. Volumes are provisioned by others.
///
/// A binding is written to the volume first, so of two claims that choose the same volume, one gets
/// a conflict. Before a claim is declared lost or a volume released, the other object is read from
/// the server, because its informer may lag behind.
@NullMarked
package io.leme.controllers.volume;

import org.jspecify.annotations.NullMarked;
