/// Encodes and decodes API objects: JSON, YAML and Kubernetes protobuf.
///
/// A **body** is the payload of a request. Decoding checks its syntax, its `apiVersion` and `kind`
/// and, depending on `fieldValidation`, unknown and duplicate fields. An
/// [io.leme.machinery.codec.ApiObject] is an immutable object whose JSON text is created once and
/// shared by all responses.
///
/// Invariants: protobuf and JSON decode to the same tree, so all other packages handle JSON only.
/// The fields of a tree are ordered `kind`, `apiVersion`, `metadata`, then the rest as sent, so
/// that a list item is the text of its object without a fixed prefix.
@NullMarked
package io.leme.machinery.codec;

import org.jspecify.annotations.NullMarked;
