/// The state of a member, and what keeps it small and healthy (etcd: the Maintenance service):
/// status, hashes, defragmentation and snapshots; the storage quota and its alarm; automatic
/// compaction; and health checks.
///
/// Called by `rpc` for clients, and by periodic tasks of the member.
@NullMarked
package io.leme.store.service.maintenance;

import org.jspecify.annotations.NullMarked;
