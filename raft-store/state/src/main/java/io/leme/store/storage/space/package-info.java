/// Free space on the file systems of a member.
///
/// A member that cannot write cannot delete either. So it refuses growth while a margin is still
/// free ([io.leme.store.storage.space.DiskMargins]), and holds space in a reserve file that it
/// gives up when others fill the disk ([io.leme.store.storage.space.Volume]).
@NullMarked
package io.leme.store.storage.space;

import org.jspecify.annotations.NullMarked;
