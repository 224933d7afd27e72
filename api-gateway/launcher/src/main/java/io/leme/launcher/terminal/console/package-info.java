/// `leme console --endpoints`: the console of a store, served by the command's own process.
///
/// Every call carries the credentials of the command's user, so the store alone decides what is
/// shown. Ranges are serializable, because those work without a leader, and on a standby that has
/// lost its source. The JSON is for the page of the same release, and is no public API.
@NullMarked
package io.leme.launcher.terminal.console;

import org.jspecify.annotations.NullMarked;
