package io.leme.store.rpc.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.stub.MetadataUtils;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Forwards the credentials and the author of the current call to the in-process calls that are
/// made on its behalf. The common name travels under a metadata key that is ignored on the client
/// port.
public final class CredentialsForwarder implements ClientInterceptor {
    /// Binary, because a text key would turn each letter outside of ASCII into a question mark, and
    /// so one user into another.
    private static final Metadata.Key<byte[]> COMMON_NAME =
            Metadata.Key.of("leme-common-name-bin", Metadata.BINARY_BYTE_MARSHALLER);

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        CallerCredentials current = CallerCredentials.current();
        var headers = new Metadata();
        current.token().ifPresent(token -> headers.put(CallerCredentials.TOKEN, token));
        current.commonName()
                .ifPresent(name -> headers.put(COMMON_NAME, name.getBytes(StandardCharsets.UTF_8)));
        AuthorInterceptor.forward(AuthorInterceptor.current(), headers);
        RequireLeaderInterceptor.forward(headers);
        return MetadataUtils.newAttachHeadersInterceptor(headers)
                .interceptCall(method, options, next);
    }

    /// The forwarded common name.
    public static Optional<String> commonName(ServerCall<?, ?> call, Metadata metadata) {
        return Optional.ofNullable(metadata.get(COMMON_NAME))
                .map(name -> new String(name, StandardCharsets.UTF_8));
    }
}
