package io.leme.client.grpc.channel;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.leme.client.kv.Author;

/// A call that sends an [Author] in its headers.
final class AuthoredCall<ReqT, RespT>
        extends ForwardingClientCall.SimpleForwardingClientCall<ReqT, RespT> {
    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("leme-author-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /// A server refuses a call whose headers pass 8 KiB, and a write must not fail for its author.
    private static final int MAX_CHARS = 256;

    private final Author author;

    AuthoredCall(ClientCall<ReqT, RespT> call, Author author) {
        super(call);
        this.author = author;
    }

    @Override
    public void start(Listener<RespT> listener, Metadata headers) {
        headers.put(
                HEADER,
                io.leme.wire.history.Author.newBuilder()
                        .setUser(cut(author.user()))
                        .setClient(cut(author.client()))
                        .setVerb(cut(author.verb()))
                        .setAuditId(cut(author.auditId()))
                        .setImpersonator(cut(author.impersonator()))
                        .build()
                        .toByteArray());
        super.start(listener, headers);
    }

    private static String cut(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(MAX_CHARS - 1));
        return text.substring(0, splitsPair ? MAX_CHARS - 1 : MAX_CHARS);
    }
}
