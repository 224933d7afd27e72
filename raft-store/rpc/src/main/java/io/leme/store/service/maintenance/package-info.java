/// Maintenance of a member (etcd: the Maintenance service): status, hashes, defragmentation and
/// snapshots; the storage quota and its alarm; automatic compaction; and health checks.
@NullMarked
package io.leme.store.service.maintenance;

import org.jspecify.annotations.NullMarked;
