package io.leme.gateway.http;

/// The reply to paths that are not part of the API. It is plain text, by which clients tell it from
/// a missing object.
public final class NotFoundPage {
    private static final int NOT_FOUND = 404;

    private NotFoundPage() {}

    public static Reply reply() {
        return Reply.text(NOT_FOUND, "404 page not found\n");
    }
}
