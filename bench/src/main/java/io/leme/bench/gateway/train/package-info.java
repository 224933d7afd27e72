/// The requests under which the launcher records the AOT cache of the gateway.
@NullMarked
package io.leme.bench.gateway.train;

import org.jspecify.annotations.NullMarked;
