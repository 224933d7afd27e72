package io.leme.store.consensus.ratis.peer;

import io.leme.store.base.HandshakeFailureLog;
import io.leme.store.base.Ticker;
import io.leme.store.consensus.ratis.config.RatisSettings.Address;
import io.leme.store.consensus.ratis.config.RatisSettings.PeerTls;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.GrpcSslContexts;
import org.apache.ratis.thirdparty.io.grpc.netty.InternalNettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContextBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.slf4j.LoggerFactory;

/// Builds connections to the peer ports of other members.
public final class PeerChannelBuilder {
    private static final Duration KEEPALIVE = Duration.ofSeconds(10);
    private static final int WINDOW_BYTES = 8 << 20;

    /// One for the process, like the log itself, because connections are built anew all the time.
    private static final HandshakeFailureLog FAILURES =
            new HandshakeFailureLog(
                    LoggerFactory.getLogger(PeerChannelBuilder.class)::warn, Ticker.SYSTEM);

    private PeerChannelBuilder() {}

    /// @param tls empty for plain text
    public static ManagedChannel build(Address address, Optional<PeerTls> tls) throws IOException {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forTarget(address.toString())
                        .proxyDetector(target -> null)
                        .directExecutor()
                        .disableRetry()
                        // A fixed window, because gRPC would send pings to find its size.
                        .flowControlWindow(WINDOW_BYTES)
                        .maxInboundMessageSize(PeerProtocol.MAX_MESSAGE_BYTES)
                        .keepAliveTime(KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(KEEPALIVE.toMillis(), TimeUnit.MILLISECONDS);
        if (tls.isEmpty()) {
            return builder.usePlaintext().build();
        }
        SslContext context = context(tls.get());
        InternalNettyChannelBuilder.ProtocolNegotiatorFactory negotiators =
                () -> PeerTlsNegotiator.dialling(address, context, FAILURES);
        InternalNettyChannelBuilder.setProtocolNegotiatorFactory(builder, negotiators);
        return builder.build();
    }

    private static SslContext context(PeerTls tls) throws IOException {
        return PeerPort.restrict(
                        GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK),
                        tls)
                .keyManager(tls.keys())
                .build();
    }
}
