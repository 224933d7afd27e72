package io.leme.store.rpc;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.config.PortTlsSettings.KeyFiles;
import io.leme.store.config.SocketUrl;
import io.leme.store.rpc.call.CallerCredentials;
import io.leme.store.rpc.service.SnapshotFormatHeader;
import io.leme.store.tls.RestrictedTrustManager;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.SnapshotResponse;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The client side of a snapshot: requests it from one member and writes it to a file.
public final class SnapshotDownload {
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(10);

    private final Member member;

    /// The member to call, and the credentials for it.
    ///
    /// @param endpoint `http://host:port` or `unix://file`; `https` or `unixs` for TLS
    /// @param authority the CA that has to have signed the member's certificate; empty for those
    ///   that the system trusts
    public record Member(
            URI endpoint,
            Optional<Path> authority,
            Optional<KeyFiles> certificate,
            Optional<Login> account) {}

    public SnapshotDownload(Member member) {
        this.member = member;
    }

    /// Writes the snapshot: an archive, or a database if the member is an etcd. It may be
    /// incomplete: the caller has to compare its checksum.
    ///
    /// @throws IOException when the member refuses or the file cannot be written
    public void to(Path file) throws IOException {
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            download(channel(loop), file);
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private void download(ManagedChannel channel, Path file) throws IOException {
        try (FileChannel target =
                        FileChannel.open(
                                file,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.TRUNCATE_EXISTING,
                                StandardOpenOption.WRITE);
                OutputStream stream = Channels.newOutputStream(target)) {
            Metadata headers = token(channel);
            SnapshotFormatHeader.askForArchive(headers);
            Iterator<SnapshotResponse> pieces =
                    MaintenanceGrpc.newBlockingStub(channel)
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                pieces.next().getBlob().writeTo(stream);
            }
            target.force(true);
        } catch (StatusRuntimeException refused) {
            throw new IOException(member.endpoint + ": " + refused.getMessage(), refused);
        } finally {
            channel.shutdownNow();
        }
    }

    private Metadata token(ManagedChannel channel) {
        Metadata metadata = new Metadata();
        member.account.ifPresent(account ->
                metadata.put(
                        CallerCredentials.TOKEN,
                        AuthGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(LOGIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                                .authenticate(
                                        AuthenticateRequest.newBuilder()
                                                .setName(account.user())
                                                .setPassword(account.password())
                                                .build())
                                .getToken()));
        return metadata;
    }

    private ManagedChannel channel(EventLoopGroup loop) throws IOException {
        var socket = new SocketUrl(member.endpoint);
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(ListenSocket.address(member.endpoint))
                        .eventLoopGroup(loop);
        if (socket.unixPath().isPresent()) {
            builder.channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                    .withOption(ChannelOption.SO_KEEPALIVE, null)
                    .overrideAuthority("localhost");
        } else {
            builder.channelType(NioSocketChannel.class);
        }
        if (!socket.isSecure()) {
            return builder.usePlaintext().build();
        }
        try {
            SslContextBuilder tls = GrpcSslContexts.forClient();
            tls.trustManager(RestrictedTrustManager.ofServers(member.authority));
            if (member.certificate.isPresent()) {
                tls.keyManager(member.certificate.get().keyManager());
            }
            return builder.sslContext(tls.build()).build();
        } catch (IllegalArgumentException unusable) {
            throw new IOException("cannot use the certificates: " + unusable.getMessage());
        }
    }
}
