/// Saves a cluster for tests and resets it: the kinds `ClusterSnapshot` and `ClusterReset`.
///
/// A snapshot copies nothing. It is a journal of the keys that have changed since, so a reset costs
/// what has changed. A reset pauses the components of the extension, closes the gate that requests
/// and the gateway's controllers pass, ends the watches of clients, and writes the saved values
/// back. It opens the gate when the caches and all informers of the process have the restored
/// objects, so nobody sees a state in between. Nothing here runs or writes before the first
/// snapshot.
@NullMarked
package io.leme.gateway.server.snapshot;

import org.jspecify.annotations.NullMarked;
