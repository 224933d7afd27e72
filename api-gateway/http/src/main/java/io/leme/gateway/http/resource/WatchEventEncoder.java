package io.leme.gateway.http.resource;

import io.leme.gateway.http.Message;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.meta.status.ApiStatus;
import java.util.List;

/// Encodes watch events.
interface WatchEventEncoder {

    Message changed(WatchSignal.Changed changed);

    Message bookmark(WatchSignal.Bookmark bookmark);

    Message failed(ApiStatus status);

    /// Called with the events of each write, which it may replace.
    default void complete(List<Message> write) {}

    /// Whether all watchers get the same bytes, which are encoded once and cheap to get again.
    default boolean isShared() {
        return false;
    }

    /// The value of the `Content-Type` header.
    String mediaType();
}
