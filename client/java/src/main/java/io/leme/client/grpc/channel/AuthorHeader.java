package io.leme.client.grpc.channel;

import io.grpc.Metadata;
import io.leme.client.kv.Author;

/// The header by which a write names its [Author].
public final class AuthorHeader {
    private static final Metadata.Key<byte[]> KEY =
            Metadata.Key.of("leme-author-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /// A server refuses a call whose headers pass 8 KiB, and a write must not fail for its author.
    private static final int MAX_CHARS = 256;

    private AuthorHeader() {}

    /// A copy of other headers, with this one.
    public static Metadata with(Author author, Metadata others) {
        Metadata headers = new Metadata();
        headers.put(KEY, wire(author).toByteArray());
        headers.merge(others);
        return headers;
    }

    private static io.leme.wire.history.Author wire(Author author) {
        return io.leme.wire.history.Author.newBuilder()
                .setUser(cut(author.user()))
                .setClient(cut(author.client()))
                .setVerb(cut(author.verb()))
                .setAuditId(cut(author.auditId()))
                .setImpersonator(cut(author.impersonator()))
                .build();
    }

    private static String cut(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(MAX_CHARS - 1));
        return text.substring(0, splitsPair ? MAX_CHARS - 1 : MAX_CHARS);
    }
}
