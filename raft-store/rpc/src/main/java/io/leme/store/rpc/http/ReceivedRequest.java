package io.leme.store.rpc.http;

import com.google.protobuf.ByteString;
import io.leme.common.top.ClientName;
import io.leme.store.rpc.call.CommonName;
import io.leme.store.rpc.top.CallOrigin;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;

/// A complete HTTP request.
///
/// @param secure whether its connection has TLS
/// @param commonName the common name in the client's certificate
/// @param host from which it came
record ReceivedRequest(
        String method,
        String uri,
        HttpHeaders headers,
        boolean secure,
        Optional<String> commonName,
        String host,
        ByteString body) {
    static ReceivedRequest of(
            ChannelPipeline connection,
            String method,
            String uri,
            HttpHeaders headers,
            ByteString body) {
        boolean secure = connection.get(SslHandler.class) != null;
        return new ReceivedRequest(
                method,
                uri,
                headers,
                secure,
                CommonName.of(connection),
                CallOrigin.host(connection.channel().remoteAddress()),
                body);
    }

    Optional<String> header(CharSequence name) {
        return Optional.ofNullable(headers.get(name));
    }

    ClientName client() {
        return new ClientName(
                commonName.orElse(""),
                ClientName.program(header(HttpHeaderNames.USER_AGENT).orElse("")),
                host,
                "");
    }

    boolean isGetOrHead() {
        return method.equals("GET") || method.equals("HEAD");
    }
}
