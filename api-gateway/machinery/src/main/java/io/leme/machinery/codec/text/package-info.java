/// Reads, changes and indents JSON text without parsing all of it. The text is trusted: it was
/// written by the gateway or read from the store.
///
/// A [TextTree] is a Jackson tree over such a text. A *part* is one of its objects or arrays. It is
/// *unchanged* as long as nothing in it has been modified, and then has a [SourceText], which is
/// copied, compared and written as bytes. Code that does not know this gets the same results as
/// with a parsed tree.
@NullMarked
package io.leme.machinery.codec.text;

import org.jspecify.annotations.NullMarked;
