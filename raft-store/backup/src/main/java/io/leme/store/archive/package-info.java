/// The continuous archive of a cluster: bases, which are copies of the state, and segments of the
/// committed log entries after them. Applying the entries to a base gives the state at any moment.
///
/// `bucket` stores named bytes, `format` says what they mean, `writer` runs on the leader, and
/// `restore` reads an archive back.
@NullMarked
package io.leme.store.archive;

import org.jspecify.annotations.NullMarked;
