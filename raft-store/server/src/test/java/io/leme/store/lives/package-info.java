/// Short, seeded lives of clusters in one JVM, with the real log, state and repair.
///
/// A seed fixes the settings and the faults of a life, but not the order in which threads run.
package io.leme.store.lives;
