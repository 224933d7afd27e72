/// The HTTPS server. This is the only package that uses Armeria; it converts its requests and
/// responses to the types of `http`.
///
/// Each request is handled by a virtual thread. Event loops only transfer bytes, except for watches
/// of complete objects: [io.leme.gateway.http.engine.WatchWriteBatcher] writes those of many
/// clients in batches on the event loop.
@NullMarked
package io.leme.gateway.http.engine;

import org.jspecify.annotations.NullMarked;
