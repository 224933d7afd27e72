/// The part of a patch of Ratis that needs the package-private constructor of its storage.
///
/// `org.apache.ratis.server.impl` has the other patches. `@NullMarked` is on the class, because
/// here it would also mark the classes of Ratis, which take nulls.
package org.apache.ratis.server.storage;
