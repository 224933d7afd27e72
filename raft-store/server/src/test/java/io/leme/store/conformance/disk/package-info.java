/// Members on disks that run out of space, and the order of their syncs.
@NullMarked
package io.leme.store.conformance.disk;

import org.jspecify.annotations.NullMarked;
