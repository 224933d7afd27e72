/// An object store on any key-value store with revisions, conditional writes and streams of
/// changes.
///
/// Terms. A [io.leme.gateway.storage.keyed.KeySpace] is that key-value store. Each object is one
/// key, whose modRevision is its resourceVersion; `storage.format` reads and writes the values. A
/// **feed** is a stream of the changes below a key prefix.
///
/// Invariants: only the key space differs between stores (the in-memory one of tests, the client of
/// the store); lists, tokens, update loops and error texts are shared. A write is sent once: an
/// unknown outcome is answered with 504.
@NullMarked
package io.leme.gateway.storage.keyed;

import org.jspecify.annotations.NullMarked;
