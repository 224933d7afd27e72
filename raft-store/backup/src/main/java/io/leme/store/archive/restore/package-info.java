/// Reads an archive back: restores the state of a moment, and verifies that an archive is whole.
///
/// Both unpack a base and apply the log entries after it with the store's own `Applier`, so they
/// reach what the members had. A piece that can't be used is always named. A restore goes on only
/// if other pieces lead to the same state, and never ends at an earlier moment than was asked for.
@NullMarked
package io.leme.store.archive.restore;

import org.jspecify.annotations.NullMarked;
