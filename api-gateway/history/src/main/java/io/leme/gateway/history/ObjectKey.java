package io.leme.gateway.history;

import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;

/// The key of an object.
///
/// @param served false for a custom kind that is gone
record ObjectKey(String key, GroupResource resource, NamespacedName name, boolean served) {}
