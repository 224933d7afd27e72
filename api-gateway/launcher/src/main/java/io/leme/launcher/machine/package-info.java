/// A cluster of machines that each run `leme up`: invitations, joining, removal and shared keys.
///
/// The store's member list says who belongs to the cluster. [ClusterRecord] adds what the store
/// does not know, and is changed only by compare-and-swap, so any machine can repeat any step. It
/// holds no secret in the clear, because readers of the store and of its snapshots see it.
@NullMarked
package io.leme.launcher.machine;

import org.jspecify.annotations.NullMarked;
