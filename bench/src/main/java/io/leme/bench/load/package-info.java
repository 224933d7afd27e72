/// Sends requests and measures them, over plain gRPC, so that the overhead of a client library does
/// not distort the measurement.
///
/// A [Load] starts single requests; a [LoadDriver] decides
/// when. In a *closed loop* a fixed number of requests is in flight, and the next one starts when
/// one ends. In an *open loop* requests arrive at a fixed rate, and latency counts from the moment
/// a request was due, so that the delay of a stalled server is measured too.
@NullMarked
package io.leme.bench.load;

import org.jspecify.annotations.NullMarked;
