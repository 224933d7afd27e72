/// `leme bench stages`: runs one JMH benchmark for each stage between a write at the gateway and
/// its event at a watcher, and compares the results with those of an earlier run.
@NullMarked
package io.leme.bench.stages;

import org.jspecify.annotations.NullMarked;
