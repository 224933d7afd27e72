/// Adapts code that produces or takes chunks of bytes to the JDK's streams.
@NullMarked
package io.leme.machinery.stream;

import org.jspecify.annotations.NullMarked;
