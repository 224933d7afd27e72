/// The contract of a served resource: its verbs, its definition and the strategy of its kind.
///
/// Terms. A **definition** has what discovery, tables and selectors need of a resource. A
/// **strategy** adds defaults, preparations before writes and validation. The **catalog** lists all
/// served resources, built-in and custom ones.
///
/// Invariants. There is no handler per kind. The registry accesses stores only through `storage`.
/// Trees that come from a store are copied before they are changed.
@NullMarked
package io.leme.gateway.registry;

import org.jspecify.annotations.NullMarked;
