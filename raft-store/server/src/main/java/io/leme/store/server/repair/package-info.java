/// Finds damage in a member's files, and repairs it.
///
/// A running member never repairs. When a read or the [Scrubber] finds damage, [RepairStop] halts
/// the member as soon as the others can spare it, and [DamageJournal] notes the finding. The next
/// start runs [SelfRepair] before it opens the state, the log or a port. Damaged files are moved
/// aside only when an intact copy of what they held is known to exist.
@NullMarked
package io.leme.store.server.repair;

import org.jspecify.annotations.NullMarked;
