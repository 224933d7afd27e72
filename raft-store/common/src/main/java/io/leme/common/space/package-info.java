/// What the gateway and the store both have to know about the key space of a namespace.
@NullMarked
package io.leme.common.space;

import org.jspecify.annotations.NullMarked;
