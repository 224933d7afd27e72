package io.leme.gateway.storage.format;

import io.leme.gateway.storage.ValueTransformer;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.GroupResource;
import java.util.function.Function;

/// How the objects of all types are stored.
///
/// @param schemas of the stored kinds
/// @param transformers returns the transformer of a resource; called when a store is opened
/// @param encoding of written values
public record StorageFormat(
        KindSchemas schemas,
        Function<GroupResource, ValueTransformer> transformers,
        StorageEncoding encoding) {}
