/// The commands of `leme bench`. Their flags are declared in `io.leme.bench.command.BenchCommands`.
///
/// The benchmarks share five packages: `cluster` starts and observes servers, `load` paces and
/// measures requests, `http` is the client for API servers, `body` creates request bodies, and
/// `report` formats results. Each of the other packages is one benchmark.
@NullMarked
package io.leme.bench;

import org.jspecify.annotations.NullMarked;
