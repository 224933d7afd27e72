/// Closes what a process has opened, in reverse order. Used by the code that assembles a member of
/// the store or a gateway.
@NullMarked
package io.leme.common.lifecycle;

import org.jspecify.annotations.NullMarked;
