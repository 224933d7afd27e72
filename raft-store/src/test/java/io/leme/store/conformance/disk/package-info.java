/// Members on disks that lose their power or run out of space. The disks are images that are
/// mounted through loop devices, which takes root.
@NullMarked
package io.leme.store.conformance.disk;

import org.jspecify.annotations.NullMarked;
