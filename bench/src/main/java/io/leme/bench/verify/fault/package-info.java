/// The random schedule of the faults of a round, and the check that the system serves whenever the
/// faults allow it.
@NullMarked
package io.leme.bench.verify.fault;

import org.jspecify.annotations.NullMarked;
