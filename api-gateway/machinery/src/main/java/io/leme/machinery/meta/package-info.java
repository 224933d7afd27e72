/// Basic values of the Kubernetes API: names of kinds, resources and objects, the metadata view and
/// time formats.
///
/// Terms. An **object tree** is a Jackson `ObjectNode`. Trees from a store or a cache are shared by
/// many readers and never changed; code that needs a modified tree works on a `deepCopy()`, which
/// it owns until it hands the copy on. A **resource** is the plural name in URLs (`configmaps`), a
/// **kind** the name inside objects (`ConfigMap`). A **resource version** is the store's revision,
/// a decimal number that increases across all types.
///
/// Invariants: this package and its subpackages do no I/O, read no clock and depend on no other
/// package of the gateway. Records validate themselves when they are created. An invalid request
/// raises an [io.leme.machinery.meta.status.ApiException] with the exact Status body.
///
/// Subpackages: `status` for errors, `selector` for label and field selectors, `option` for request
/// options, and `format` for the syntax of names, addresses and quantities.
@NullMarked
package io.leme.machinery.meta;

import org.jspecify.annotations.NullMarked;
