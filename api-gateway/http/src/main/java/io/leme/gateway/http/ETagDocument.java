package io.leme.gateway.http;

import io.leme.common.digest.Digests;
import java.util.HexFormat;
import java.util.List;

/// A document with an `ETag`, so that clients can revalidate their copy instead of loading it
/// again.
public final class ETagDocument {
    private static final int NOT_MODIFIED = 304;

    private final String contentType;
    private final byte[] body;
    private final String tag;

    /// @param body must not be changed afterwards
    public ETagDocument(String contentType, byte[] body) {
        this.contentType = contentType;
        this.body = body;
        this.tag = tagOf(body);
    }

    /// Returns the [#tag] that a content would have.
    public static String tagOf(byte[] body) {
        return HexFormat.of().withUpperCase().formatHex(Digests.sha512().digest(body));
    }

    /// The SHA-512 of the content in upper-case hexadecimal, as in Kubernetes.
    public String tag() {
        return tag;
    }

    /// The document, or 304 if the client's copy is current.
    public Reply reply(Exchange exchange) {
        String quoted = '"' + tag + '"';
        var fields = List.of(new HttpField("etag", quoted), new HttpField("vary", "Accept"));
        if (exchange.request().header("if-none-match").contains(quoted)) {
            return new Reply.Full(NOT_MODIFIED, fields, new byte[0]);
        }
        return new Reply.Full(Reply.OK, fields, body).with("content-type", contentType);
    }
}
