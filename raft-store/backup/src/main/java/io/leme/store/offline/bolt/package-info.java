/// Reads and writes files of bbolt, the database of etcd, which is the content of its snapshots.
///
/// The file consists of *pages* of one size. The first two are *meta* pages, which are written
/// alternately; the one with the higher transaction id is valid. A *bucket* is a B+ tree of branch
/// and leaf pages, identified by its root page. A leaf page holds rows sorted by key. A row can be
/// a nested bucket, and small ones are stored inside the row. A page that needs more space
/// continues in the overflow pages after it. Numbers are little-endian.
@NullMarked
package io.leme.store.offline.bolt;

import org.jspecify.annotations.NullMarked;
