/// The history of a store's keys, read and reverted through the Java client with the user's own
/// permissions.
///
/// Ranges are serializable and name their revision, so they also work on a standby that has lost
/// its source. Every write compares the version that it replaces.
@NullMarked
package io.leme.launcher.terminal.key;

import org.jspecify.annotations.NullMarked;
