/// Calls and watches in protobuf that behave like those of client-go, and are cheap enough for
/// thousands of clients in one process: responses are scanned as they arrive, and never decoded.
/// What the clients see goes to [io.leme.bench.scale.client.Observations].
///
/// Threads: all belongs to the one [io.leme.bench.scale.client.ClientLoop], so nothing is locked.
@NullMarked
package io.leme.bench.scale.client;

import org.jspecify.annotations.NullMarked;
