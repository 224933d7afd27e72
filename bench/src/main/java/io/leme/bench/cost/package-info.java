/// `leme bench cost`: counts the resources that a cluster uses for a single put, and times the
/// threads that bound its rate.
@NullMarked
package io.leme.bench.cost;

import org.jspecify.annotations.NullMarked;
