/// The bytes of stored objects: those that the gateway writes, and those that kube-apiserver does.
///
/// Used by `storage.keyed`.
@NullMarked
package io.leme.gateway.storage.format;

import org.jspecify.annotations.NullMarked;
