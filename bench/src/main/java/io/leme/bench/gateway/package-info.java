/// `leme bench gateway`: the load of a Kubernetes cluster on an API server: pods that are created,
/// read, updated and listed, watchers, and the leases of nodes.
///
/// A [ServerSource] is a gateway and a store of the run, a server that a command starts, or one
/// that runs already. Several of them take turns in each round. The scenarios with small objects
/// run against the same processes, one after the other, after one warm-up. `cold` has its own, and
/// measures them from their start. The scenarios with the writes of real clients are in `write`.
@NullMarked
package io.leme.bench.gateway;

import org.jspecify.annotations.NullMarked;
