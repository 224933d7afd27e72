/// The entry points of the store: the main classes of `leme store`, `leme snapshot` and `leme
/// import`, and [io.leme.store.StoreServer], which runs a member.
///
/// The server wires its components bottom-up and closes them in reverse order. Helpers are in
/// `server` and `cli`.
@NullMarked
package io.leme.store;

import org.jspecify.annotations.NullMarked;
