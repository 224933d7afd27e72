/// `leme bench cost`: counts the resources that a cluster uses for a single put.
@NullMarked
package io.leme.bench.cost;

import org.jspecify.annotations.NullMarked;
