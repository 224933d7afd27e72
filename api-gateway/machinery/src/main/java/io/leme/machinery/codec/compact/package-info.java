/// Compact in-memory forms of the JSON text of objects.
///
/// A **base** is a text that many similar texts refer to. A **delta** says how to make a text of
/// parts of its base and bytes of its own. Deltas exist only in memory, so their format may change
/// at any time.
@NullMarked
package io.leme.machinery.codec.compact;

import org.jspecify.annotations.NullMarked;
