/// The bytes of stored objects: those that the gateway writes, and those that kube-apiserver does.
///
/// Terms. A **value** is what the store has, and its **plain** bytes are the value after
/// decryption: JSON, or protobuf in the envelope of Kubernetes. **Own JSON** is the compact text
/// that the gateway writes, which is served as it is. Every other value is parsed, converted to the
/// served version and given its defaults. kube-apiserver ends its JSON with a line feed, and so
/// does the gateway when a value needs those steps.
///
/// A value that this gateway has just written is not decoded when its event arrives: the cache gets
/// the object that the writer got ([OwnWrites]).
///
/// Invariants: an update keeps the fields that no schema has, and clients never see them. A value
/// that can't be read becomes a placeholder, whose error has nothing of the content.
@NullMarked
package io.leme.gateway.storage.format;

import org.jspecify.annotations.NullMarked;
