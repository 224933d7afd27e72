/// Paces requests and measures them. Requests to a store use plain gRPC, so that no client library
/// distorts the measurement.
///
/// A [Load] starts single requests, which [LoadDriver] sends for a given time, until it is stopped,
/// or for a [FixedCountRun]. In a *closed loop* a fixed number of requests is in flight. In an
/// *open loop* requests arrive at a fixed rate, and latency is measured from the time a request was
/// due, so that it includes stalls of the server.
@NullMarked
package io.leme.testbed.load;

import org.jspecify.annotations.NullMarked;
