/// Connects the archive's writer with the state, the log and the settings of a member. Nothing here
/// is loaded without `--archive-url`.
@NullMarked
package io.leme.store.server.archive;

import org.jspecify.annotations.NullMarked;
