package io.leme.store.consensus.ratis.peer;

import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/// Builds connections to the peer ports of other members.
public final class PeerChannelBuilder {
    private static final Duration KEEPALIVE = Duration.ofSeconds(10);

    private PeerChannelBuilder() {}

    /// @param tls empty for plain text
    public static ManagedChannel build(Address address, Optional<PeerTls> tls) throws IOException {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forTarget(address.toString())
                        .proxyDetector(target -> null)
                        .directExecutor()
                        .disableRetry()
                        .maxInboundMessageSize(PeerProtocol.MAX_MESSAGE_BYTES)
                        .keepAliveTime(KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS);
        if (tls.isEmpty()) {
            return builder.usePlaintext().build();
        }
        PeerTls own = tls.get();
        return builder.sslContext(
                        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                                .protocols(own.protocols())
                                .keyManager(own.keys())
                                .trustManager(own.trust())
                                .build())
                .build();
    }
}
