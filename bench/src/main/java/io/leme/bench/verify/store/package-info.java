/// The checks of a history. They are functions of the history alone.
///
/// A general checker of linearizability, such as Porcupine or Knossos, has to search for an order
/// of the operations, which can take exponential time. Here each response names its revision, and a
/// watch has recorded what each revision changed. So the order is given, and is checked in one
/// pass: each response against a model, each revision for exactly one cause, and the order against
/// real time.
@NullMarked
package io.leme.bench.verify.store;

import org.jspecify.annotations.NullMarked;
