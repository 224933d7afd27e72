/// Code that the main classes share: options of a new data directory, exit codes of commands that
/// work on files, signals, notifications of systemd, the time limit of a shutdown, and what servers
/// for tests need.
@NullMarked
package io.leme.store.cli;

import org.jspecify.annotations.NullMarked;
