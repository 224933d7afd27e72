/// Finds damage in a member's files, and repairs it.
///
/// A running member never repairs. Whoever finds damage, such as the [Scrubber], halts the member,
/// and [DamageJournal] notes the finding. The next start runs [SelfRepair] before it opens the
/// state, the log or a port. Damaged files are moved aside only when an intact copy of what they
/// held is known to exist.
@NullMarked
package io.leme.store.server.repair;

import org.jspecify.annotations.NullMarked;
