/// `leme bench archive`: measures how far the continuous archive is behind a steady load.
@NullMarked
package io.leme.bench.archive;

import org.jspecify.annotations.NullMarked;
