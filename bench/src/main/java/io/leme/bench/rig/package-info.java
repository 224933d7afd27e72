/// A Kubernetes cluster with real workers on one Linux host.
///
/// A *machine* is a set of namespaces and cgroups. It sees the host's files through an overlay, so
/// its writes reach the host only in the rig's directory, which it has at `/rig`. The machines
/// share a network that has no link to the host's. All of this ends with the process that has
/// started it.
@NullMarked
package io.leme.bench.rig;

import org.jspecify.annotations.NullMarked;
