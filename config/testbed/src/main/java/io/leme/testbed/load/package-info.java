/// Paces requests and measures them. Requests to a store use plain gRPC, and [RawWatchStream] reads
/// watches directly from HTTP/2, so that no client library distorts the measurement.
///
/// A [Load] starts single requests. [FixedCountRun] sends a given number of them, [LoadDriver]
/// sends for a given time, and [BackgroundLoad] until it is stopped. In a *closed loop* a fixed
/// number of requests is in flight. In an *open loop* requests arrive at a fixed rate, and latency
/// is measured from the time a request was due, so that it includes stalls of the server.
@NullMarked
package io.leme.testbed.load;

import org.jspecify.annotations.NullMarked;
