/// The faults that can be injected into a cluster, and how each begins and ends.
@NullMarked
package io.leme.testbed.fault;

import org.jspecify.annotations.NullMarked;
