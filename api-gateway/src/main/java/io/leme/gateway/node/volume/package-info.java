/// Not written yet.
@NullMarked
package io.leme.gateway.node.volume;

import org.jspecify.annotations.NullMarked;
