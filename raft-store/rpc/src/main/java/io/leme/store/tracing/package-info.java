/// Sends calls as OpenTelemetry traces to a collector (OTLP over gRPC), for etcd's flags
/// `--enable-distributed-tracing` and `--distributed-tracing-*`.
///
/// A call is a *span*, and its *stages* ([io.leme.store.telemetry.CallStages]) are child spans. A
/// client can send its trace context in the metadata of a call (W3C's `traceparent`), and the call
/// becomes part of that trace. Other calls are sampled by `--distributed-tracing-sampling-rate`.
///
/// Only this package uses OpenTelemetry. Its classes are loaded only when tracing is enabled.
@NullMarked
package io.leme.store.tracing;

import org.jspecify.annotations.NullMarked;
