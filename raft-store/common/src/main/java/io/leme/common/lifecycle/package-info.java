/// Closes what a process has opened, in reverse order.
@NullMarked
package io.leme.common.lifecycle;

import org.jspecify.annotations.NullMarked;
