/// `leme bench follow`: measures the lag of a standby, and what it costs its source.
@NullMarked
package io.leme.bench.follow;

import org.jspecify.annotations.NullMarked;
