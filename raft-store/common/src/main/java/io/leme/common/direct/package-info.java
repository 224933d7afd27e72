/// How a gateway calls a member in its own process.
@NullMarked
package io.leme.common.direct;

import org.jspecify.annotations.NullMarked;
