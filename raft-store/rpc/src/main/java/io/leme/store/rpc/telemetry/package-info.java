/// Metrics, traces and the log of slow requests, for all gRPC calls. Metrics have etcd's names.
///
/// Requests of the main path record the *stages* that they pass. They are read only for calls that
/// are slow or traced.
@NullMarked
package io.leme.store.rpc.telemetry;

import org.jspecify.annotations.NullMarked;
