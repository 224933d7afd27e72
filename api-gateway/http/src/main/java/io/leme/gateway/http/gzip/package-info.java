/// Writes gzip (RFC 1952) at the fastest level, for large responses and for watch lists.
///
/// Called by the filter that compresses responses, and by the source of a watch.
@NullMarked
package io.leme.gateway.http.gzip;

import org.jspecify.annotations.NullMarked;
