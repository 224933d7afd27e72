package io.leme.gateway.http.resource;

import io.leme.gateway.http.body.EncodingCache;
import io.leme.gateway.http.body.StreamedBody;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;

/// Encodes lists as protobuf in two passes, because the length of a list comes before its items.
/// Objects remember their lengths, so the first pass encodes only those that are new.
record ProtobufListEncoder(ProtobufWriter writer, EncodingCache cache) {
    StreamedBody.Content objects(GroupVersionKind kind, ResourceList list) {
        return content(
                list.groupVersion().kind(list.listKind()),
                list,
                object -> writer.writeItem(kind, object.json()),
                ApiObject::protobufBytes);
    }

    /// @param version of `meta.k8s.io`
    StreamedBody.Content metadata(String version, ResourceList list) {
        return content(
                GroupVersionKind.of(PartialObjectMetadata.list(version)),
                list,
                object ->
                        writer.writeItem(
                                PartialObjectMetadata.V1,
                                PartialObjectMetadata.json(object, version)),
                ApiObject::metadataProtobufBytes);
    }

    private StreamedBody.Content content(
            GroupVersionKind listKind,
            ResourceList list,
            Function<ApiObject, byte[]> item,
            BiFunction<ApiObject, IntSupplier, Integer> length) {
        var slice = new TimeSlice();
        long itemBytes = 0;
        for (ApiObject object : list.items()) {
            itemBytes += length.apply(object, () -> item.apply(object).length);
            slice.check();
        }
        byte[] head = writer.writeListHead(listKind, ObjectListEncoder.metadata(list), itemBytes);
        return out -> {
            out.write(head);
            for (ApiObject object : list.items()) {
                out.write(cache.get(object, listKind, () -> item.apply(object)));
            }
        };
    }
}
