/// The history of the store: when revisions were written, by whom, and what they changed.
///
/// The *stamp* of a revision is its time and its author. Revisions from before format 3 of the
/// state have none. Only Leme has this service: on etcd its requests fail with
/// [UNIMPLEMENTED][io.leme.client.error.ErrorCode#UNIMPLEMENTED].
@NullMarked
package io.leme.client.history;

import org.jspecify.annotations.NullMarked;
