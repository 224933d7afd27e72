/// The buffer and the tables of fields with which protobuf is written, and the cache of the parts
/// that were written before.
///
/// Called by the conversion of JSON text to protobuf.
@NullMarked
package io.leme.machinery.codec.wire;

import org.jspecify.annotations.NullMarked;
