package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.store.rpc.call.CommonName;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;

/// A complete HTTP request.
///
/// @param secure whether its connection has TLS
/// @param commonName the common name in the client's certificate
record ReceivedRequest(
        String method,
        String uri,
        HttpHeaders headers,
        boolean secure,
        Optional<String> commonName,
        ByteString body) {
    static ReceivedRequest of(
            ChannelPipeline connection,
            String method,
            String uri,
            HttpHeaders headers,
            ByteString body) {
        boolean secure = connection.get(SslHandler.class) != null;
        return new ReceivedRequest(method, uri, headers, secure, CommonName.of(connection), body);
    }

    Optional<String> header(CharSequence name) {
        return Optional.ofNullable(headers.get(name));
    }

    boolean isGetOrHead() {
        return method.equals("GET") || method.equals("HEAD");
    }
}
