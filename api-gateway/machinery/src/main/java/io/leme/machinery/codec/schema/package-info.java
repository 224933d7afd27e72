/// The schemas of all kinds: from protobuf descriptors and a table for built-in kinds, from OpenAPI
/// schemas for custom ones.
///
/// The descriptors are built from the generated table `messages.txt`; no generated class is on the
/// class path of a running gateway. The table `json-facts.txt` adds which messages are inlined in
/// JSON, which fields have another name there, which messages are scalars (`Quantity`, `Time`,
/// ...), and which lists merge by key in a strategic merge patch.
@NullMarked
package io.leme.machinery.codec.schema;

import org.jspecify.annotations.NullMarked;
