/// Finds the prefixes and clients with the most traffic, in a fixed amount of memory. The store and
/// the gateway each have a [io.leme.common.top.TrafficMeter].
///
/// Keys and prefixes are bytes. Here they are strings with one character for each byte (ISO
/// 8859-1), so that any key has exactly one form.
@NullMarked
package io.leme.common.top;

import org.jspecify.annotations.NullMarked;
