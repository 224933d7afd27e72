/// The files of a member's state: its directory, how it is replaced as a whole, and its form as an
/// archive.
///
/// A [io.leme.store.storage.files.StateDirectory] replaces the current state by a received one, and
/// completes that after a crash. [io.leme.store.storage.files.TarWriter] and
/// [io.leme.store.storage.files.TarReader] pack and unpack the files of a state for snapshots.
@NullMarked
package io.leme.store.storage.files;

import org.jspecify.annotations.NullMarked;
