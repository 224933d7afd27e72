/// Field ownership in `metadata.managedFields`, and server-side apply, which merges objects by it.
///
/// A **path element** leads from a value to one of its parts: a field (`f:name`), or a list element
/// by its key fields (`k:{"name":"x"}`) or by its value (`v:"x"`). A **field set** is a tree of
/// path elements. A **manager** is a named writer; its entry records the fields it owns and whether
/// it wrote them by `Apply` or by any other write.
///
/// Invariants: the fields of an entry are named in the version that its manager wrote. A write
/// removes the fields that it changes from all other managers. An apply that would change a field
/// of another manager is a conflict, unless it is forced.
///
/// The cost of a write depends only on the changed fields. Field sets are read only along the
/// changed paths, and the rest of them is passed on as it is stored. An apply skips a part of its
/// configuration once that text is known to have no duplicates, to leave the live text as it is,
/// and to name the fields that its manager owns already.
@NullMarked
package io.leme.machinery.codec.fields;

import org.jspecify.annotations.NullMarked;
