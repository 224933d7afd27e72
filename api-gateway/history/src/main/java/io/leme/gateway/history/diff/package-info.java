/// Compares versions of an object, and plans how to undo a change. Nothing here reads a store or
/// decides access: a plan sees other objects only through the `Referents` of its caller.
///
/// A *path* names a field as people read it, such as `spec.containers[web].image`. The elements of
/// a list are matched by their keys, and a field that is null counts as absent. Whatever is meant
/// to be shown is bounded, and has no value of a Secret. The body of an undo's request is not meant
/// to be shown, and has them.
@NullMarked
package io.leme.gateway.history.diff;

import org.jspecify.annotations.NullMarked;
