package io.leme.gateway.http.resource;

import io.leme.gateway.http.Message;
import io.leme.gateway.http.body.RecentEncodings;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.meta.status.ApiStatus;

/// Encodes watch events as length-prefixed protobuf messages: a small head, and the object, which
/// all watchers share.
///
/// @param recent objects in the form of `content`
record ProtobufWatchEventEncoder(
        WatchEventObject content, ProtobufWriter writer, RecentEncodings recent)
        implements WatchEventEncoder {
    @Override
    public Message changed(WatchSignal.Changed changed) {
        byte[] object = recent.get(changed.object(), each -> writer.write(content.json(each)));
        return event(changed.type().name(), object);
    }

    @Override
    public Message bookmark(WatchSignal.Bookmark bookmark) {
        return event("BOOKMARK", writer.write(content.tree(bookmark)));
    }

    @Override
    public Message failed(ApiStatus status) {
        return event("ERROR", writer.write(status.toJson()));
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public String mediaType() {
        return "application/vnd.kubernetes.protobuf;stream=watch";
    }

    private static Message event(String type, byte[] object) {
        return Message.of(ProtobufWriter.writeEventHead(type, object.length), object);
    }
}
