/// `leme bench overload` and `leme bench soak`: loads that would exhaust the memory of a server
/// without a budget.
///
/// The server is always a `leme up` that the run has started on the loopback interface. The *heavy
/// user* sends the load, and may be refused. The *ordinary user* works beside it, and must be
/// served.
@NullMarked
package io.leme.bench.overload;

import org.jspecify.annotations.NullMarked;
