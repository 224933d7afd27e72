/// Not written yet.
@NullMarked
package io.leme.gateway.node;

import org.jspecify.annotations.NullMarked;
