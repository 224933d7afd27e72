/// A small imitation of a POSIX shell and its common commands, on files in memory.
///
/// It has quoting, variables, `;`, `&&`, `||`, pipes, redirections and subshells, and no control
/// structures, globs or command substitution. That is enough for `kubectl cp` and for the terminals
/// of dashboards, and it is meant to stay so. A [ShellMachine] may answer any command itself.
///
/// Invariant: lines, words, variables, pipes, files and the nesting of shells are bounded.
///
/// Threads: one for each shell; [WrittenFiles] is shared.
@NullMarked
package io.leme.simulation.node.stream.shell;

import org.jspecify.annotations.NullMarked;
