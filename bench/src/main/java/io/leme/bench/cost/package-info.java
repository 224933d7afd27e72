/// `leme bench cost`: counts what a lone put costs a cluster.
@NullMarked
package io.leme.bench.cost;

import org.jspecify.annotations.NullMarked;
