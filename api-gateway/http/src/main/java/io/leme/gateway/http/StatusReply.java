package io.leme.gateway.http;

import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.status.ApiStatus;

/// Replies whose body is a Kubernetes `Status`.
public final class StatusReply {
    private StatusReply() {}

    /// A Status as JSON.
    public static Reply.Full json(ApiStatus status) {
        return of(status, BodyFormat.JSON, JsonText.line(JsonText.compact(status.toJson())));
    }

    /// An encoded Status. The delay after which the client should retry is repeated in the
    /// `Retry-After` header.
    ///
    /// @param body the Status in the given encoding
    public static Reply.Full of(ApiStatus status, BodyFormat encoding, byte[] body) {
        Reply.Full reply = Reply.of(status.code(), encoding.mediaType(), body);
        int retryAfter = status.details().retryAfterSeconds();
        return retryAfter > 0 ? reply.with("retry-after", Integer.toString(retryAfter)) : reply;
    }
}
