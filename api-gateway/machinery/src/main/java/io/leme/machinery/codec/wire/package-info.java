/// The buffer with which protobuf is written, the tables of fields with which it is written and
/// read, and the cache of the parts that were written before.
///
/// Called by the conversions between JSON and protobuf.
@NullMarked
package io.leme.machinery.codec.wire;

import org.jspecify.annotations.NullMarked;
