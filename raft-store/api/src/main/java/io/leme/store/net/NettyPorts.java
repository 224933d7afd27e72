package io.leme.store.net;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.List;
import java.util.stream.Stream;

/// Sets up and ends connections in the same way for clients and peers.
public final class NettyPorts {
    /// Discards the consumed bytes of a decoder's buffer before it grows, because Netty would copy
    /// them too. That happens on nearly every read of a long message.
    public static final ByteToMessageDecoder.Cumulator COMPACTING_CUMULATOR =
            (allocator, held, arrived) -> {
                if (arrived.readableBytes() > held.maxFastWritableBytes()
                        && held.refCnt() == 1
                        && !held.isReadOnly()) {
                    held.discardReadBytes();
                }
                return ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(allocator, held, arrived);
            };

    private NettyPorts() {}

    public static EventLoopGroup eventLoops(String name, int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, new DefaultThreadFactory(name, true), NioIoHandler.newFactory());
    }

    /// Selects the JDK's TLS. As in etcd, the cipher suites of TLS 1.3 cannot be configured: all of
    /// them are offered.
    ///
    /// @param suites empty for those that HTTP/2 recommends
    /// @param protocols negotiated by ALPN
    public static SslContextBuilder tls(
            SslContextBuilder builder,
            List<String> versions,
            List<String> suites,
            String... protocols) {
        Stream<String> ofTls13 =
                Http2SecurityUtil.CIPHERS.stream().filter(name -> !name.contains("_WITH_"));
        List<String> offered =
                suites.isEmpty()
                        ? Http2SecurityUtil.CIPHERS
                        : Stream.concat(ofTls13, suites.stream()).toList();
        return builder.sslProvider(SslProvider.JDK)
                .protocols(versions)
                .ciphers(offered, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(
                        new ApplicationProtocolConfig(
                                ApplicationProtocolConfig.Protocol.ALPN,
                                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                                protocols));
    }

    /// Closes a connection without its handlers, which would wait for the other side.
    public static void disconnect(Channel connection) {
        var first = connection.pipeline().firstContext();
        var _ = first == null ? connection.close() : first.close();
    }
}
