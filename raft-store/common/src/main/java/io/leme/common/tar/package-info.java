/// Reads and writes the headers of tar archives. Callers decide which entries they accept.
@NullMarked
package io.leme.common.tar;

import org.jspecify.annotations.NullMarked;
