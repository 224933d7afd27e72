/// Finds, sorts and counts keys, at the latest and at older revisions.
///
/// A [io.leme.store.mvcc.range.RangeQuery] executes one range request with etcd's rules, and reads
/// versions with a [io.leme.store.mvcc.range.KeyReader]. Counts come from a
/// [io.leme.store.mvcc.range.KeyHistogram], so that counting a range does not scan all of its keys.
/// At an older revision the keys come from the lifetimes that format 3 records, or else from a
/// merge of `live` and `past`. Counts and lists of keys are cached, and carried to other revisions
/// by the events in between. A [io.leme.store.mvcc.range.SpaceCounter] keeps what key spaces hold.
@NullMarked
package io.leme.store.mvcc.range;

import org.jspecify.annotations.NullMarked;
