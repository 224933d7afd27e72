/// The commands of `leme snapshot` that read a backup, which is a snapshot or an archive, and their
/// options. Results go to the standard output, and progress to the standard error.
@NullMarked
package io.leme.store.cli.snapshot;

import org.jspecify.annotations.NullMarked;
