/// Starts the servers of tests and benchmarks as processes on loopback, and measures them. It uses
/// only what Leme and etcd share.
///
/// [LocalCluster] runs the members of a store, and [LocalApiServer] runs `leme up` or `leme
/// gateway`. [ExternalApiServer] is any other API server. [Link], [DiskImage] and [ShiftedClock]
/// are the parts of their surroundings that can fail.
@NullMarked
package io.leme.testbed.cluster;

import org.jspecify.annotations.NullMarked;
