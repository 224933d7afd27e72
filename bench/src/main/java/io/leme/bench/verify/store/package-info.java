/// The campaign on a store. Each client sends one request at a time, never retries, and records the
/// responses in a history. The checks are pure functions of that history.
///
/// A general linearizability checker, such as Porcupine or Knossos, searches for an order of the
/// operations, which can take exponential time. Here each response has a revision, and a watch has
/// recorded what each revision changed. So the order is known, and is checked in one pass: each
/// response against a model, each revision for exactly one cause, and the order against real time.
@NullMarked
package io.leme.bench.verify.store;

import org.jspecify.annotations.NullMarked;
