/// The subcommands of `leme snapshot` and `leme import`. A *backup* is a snapshot or an archive.
/// Results go to standard output, and progress to standard error.
@NullMarked
package io.leme.store.cli.snapshot;

import org.jspecify.annotations.NullMarked;
