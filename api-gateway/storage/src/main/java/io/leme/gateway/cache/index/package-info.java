/// Large types, whose objects stay in the store. An index outside the heap finds them by selectors,
/// and a bounded cache has those that were used last.
///
/// Terms. A **term** is a keyed hash of something that selects an object: a label, a field or a
/// reference. Each object has a **row** with its version, its size and its terms. A **posting**
/// leads from a term to the path of an object. A row or posting that is removed becomes a **mark**
/// with the revision of its removal, so that the index also answers for the last few minutes.
///
/// Invariants: the index only names candidates. They are read at the revision of the list, and the
/// selection is tested on them. For any revision from
/// [io.leme.gateway.cache.index.TypeIndex#oldest] to that of the cache, the candidates include
/// every object that matches. The index can be lost at any time, and watches do not depend on it. A
/// value can become unreadable without a change; the index learns that when a list reads it.
///
/// A new index follows the changes from its first moment, while a scan adds the objects that have
/// not changed. The scan reads each chunk at the newest revision, and the index answers only for
/// revisions after the last of these.
@NullMarked
package io.leme.gateway.cache.index;

import org.jspecify.annotations.NullMarked;
