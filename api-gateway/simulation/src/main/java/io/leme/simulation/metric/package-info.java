/// Stands in for metrics servers, so that autoscalers work in a simulated cluster.
@NullMarked
package io.leme.simulation.metric;

import org.jspecify.annotations.NullMarked;
