package io.leme.gateway.http.resource;

import io.leme.gateway.http.Message;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiStatus;
import java.nio.charset.StandardCharsets;

/// Encodes watch events as JSON lines: `{"type":...,"object":...}`.
///
/// The JSON of an object is placed between two constants and shared by all watchers.
///
/// @param recent objects in the form of `content`
record JsonWatchEventEncoder(WatchEventObject content, RecentEncodings recent)
        implements WatchEventEncoder {
    private static final byte[] ADDED = head("ADDED");
    private static final byte[] MODIFIED = head("MODIFIED");
    private static final byte[] DELETED = head("DELETED");
    private static final byte[] BOOKMARK = head("BOOKMARK");
    private static final byte[] ERROR = head("ERROR");
    private static final byte[] TAIL = "}\n".getBytes(StandardCharsets.US_ASCII);

    @Override
    public Message changed(WatchSignal.Changed changed) {
        byte[] head =
                switch (changed.type()) {
                    case ADDED -> ADDED;
                    case MODIFIED -> MODIFIED;
                    case DELETED -> DELETED;
                };
        ApiObject object = changed.object();
        return new Message(
                head, isShared() ? recent.get(object, content::json) : content.json(object), TAIL);
    }

    @Override
    public Message bookmark(WatchSignal.Bookmark bookmark) {
        return new Message(BOOKMARK, JsonText.compact(content.tree(bookmark)), TAIL);
    }

    @Override
    public Message failed(ApiStatus status) {
        return new Message(ERROR, JsonText.compact(status.toJson()), TAIL);
    }

    @Override
    public boolean isShared() {
        return !(content instanceof WatchEventObject.Rows);
    }

    @Override
    public String mediaType() {
        return "application/json";
    }

    private static byte[] head(String type) {
        return ("{\"type\":\"" + type + "\",\"object\":").getBytes(StandardCharsets.US_ASCII);
    }
}
