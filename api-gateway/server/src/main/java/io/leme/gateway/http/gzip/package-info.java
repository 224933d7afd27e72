/// Writes gzip (RFC 1952) at the fastest level, for large responses and for watch lists.
///
/// Go's clients ask for gzip by default, so the compressor decides what a large response costs. The
/// JDK's zlib takes several times as long as all other work on such a response. This one finds the
/// long repeats between neighbouring objects at the speed of a comparison, and has no native
/// memory.
///
/// Called by the filter that compresses responses, and by the source of a watch.
@NullMarked
package io.leme.gateway.http.gzip;

import org.jspecify.annotations.NullMarked;
