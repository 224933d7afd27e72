/// Texts of objects that take less memory than their length.
///
/// A **base** is a text that many similar texts refer to. A **delta** says how to make a text of
/// parts of its base and bytes of its own. Deltas exist only in memory, so their format may change
/// at any time.
///
/// Used by the gateway's cache, through [io.leme.machinery.codec.ApiObject].
@NullMarked
package io.leme.machinery.codec.compact;

import org.jspecify.annotations.NullMarked;
