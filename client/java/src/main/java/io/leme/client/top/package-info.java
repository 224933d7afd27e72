/// The prefixes and clients that load a Leme cluster the most, and what takes its space.
@NullMarked
package io.leme.client.top;

import org.jspecify.annotations.NullMarked;
