/// `leme bench verify`: runs random clients under random faults, and checks what they observed.
/// This package has what the campaigns in `store` and `gateway` share, including the report, and
/// `recording` has their histories.
///
/// A *campaign* is a series of *rounds*. Each round starts a new cluster, and derives its settings,
/// faults and requests from a seed. The seed does not determine timing, so a bug may need several
/// runs to recur. All times are values of `System.nanoTime`.
@NullMarked
package io.leme.bench.verify;

import org.jspecify.annotations.NullMarked;
