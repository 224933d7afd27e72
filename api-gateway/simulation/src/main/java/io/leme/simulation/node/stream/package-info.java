/// The output of simulated containers: their logs, the commands that run in them, their files and
/// their ports. All of it follows from the Pod object and its annotations.
///
/// Invariants: nothing is executed on the host, and none of its files is read. The only state is
/// the files that commands have written, in bounded memory.

@NullMarked
package io.leme.simulation.node.stream;

import org.jspecify.annotations.NullMarked;
