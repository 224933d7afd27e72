package io.leme.gateway.encryption.kms;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.leme.common.protobuf.RawProtobuf;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/// A KMS v2 plugin that "encrypts" by XOR with the last character of the ID of its key. It decrypts
/// only if it gets its annotation back.
public final class FakeKmsPlugin implements AutoCloseable {
    private static final ByteString ANNOTATION = ByteString.copyFromUtf8("xor");

    final AtomicInteger encryptions = new AtomicInteger();
    final AtomicInteger decryptions = new AtomicInteger();
    volatile String version = "v2";
    volatile String health = "ok";
    volatile String keyId = "key-1";
    volatile String annotationName = "cipher.example.com";

    /// The key of encryptions, if it is not that of the status.
    volatile Optional<String> encryptionKeyId = Optional.empty();

    volatile Status decryption = Status.OK;

    private final String socket;
    private final EventLoopGroup loop;
    private final Server server;

    /// @param socket a path, or `@NAME`
    public FakeKmsPlugin(String socket) throws IOException {
        this.socket = socket;
        NettyServerBuilder builder;
        if (socket.startsWith("@")) {
            loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
            builder =
                    NettyServerBuilder.forAddress(
                                    new DomainSocketAddress("\0" + socket.substring(1)))
                            .channelType(EpollServerDomainSocketChannel.class);
        } else {
            loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
            builder =
                    NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
                            .channelType(NioServerDomainSocketChannel.class);
        }
        var service = ServerServiceDefinition.builder(KmsChannel.SERVICE);
        serve(
                service,
                "Status",
                _ -> RawProtobuf.EMPTY.with(1, version).with(2, health).with(3, keyId));
        serve(service, "Encrypt", this::encrypt);
        serve(service, "Decrypt", this::decrypt);
        server =
                builder.bossEventLoopGroup(loop)
                        .workerEventLoopGroup(loop)
                        .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                        .directExecutor()
                        .addService(service.build())
                        .build()
                        .start();
    }

    private interface Method {
        RawProtobuf answer(RawProtobuf request) throws IOException;
    }

    private static void serve(ServerServiceDefinition.Builder service, String name, Method method) {
        service.addMethod(
                KmsChannel.method(name),
                ServerCalls.asyncUnaryCall((request, response) -> {
                    try {
                        response.onNext(method.answer(request));
                        response.onCompleted();
                    } catch (IOException | RuntimeException e) {
                        response.onError(e);
                    }
                }));
    }

    private RawProtobuf encrypt(RawProtobuf request) {
        encryptions.incrementAndGet();
        String id = encryptionKeyId.orElse(keyId);
        return RawProtobuf.EMPTY
                .with(1, xor(request.bytes(1), id))
                .with(2, id)
                .with(3, new TreeMap<>(Map.of(annotationName, ANNOTATION)));
    }

    private RawProtobuf decrypt(RawProtobuf request) throws IOException {
        decryptions.incrementAndGet();
        if (!decryption.isOk()) {
            throw decryption.asRuntimeException();
        }
        if (request.text(2).isEmpty()
                || !request.map(4).equals(Map.of(annotationName, ANNOTATION))) {
            throw Status.INVALID_ARGUMENT.asRuntimeException();
        }
        return RawProtobuf.EMPTY.with(1, xor(request.bytes(1), request.text(3)));
    }

    static ByteString xor(ByteString text, String keyId) {
        byte[] bytes = text.toByteArray();
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] ^= (byte) keyId.charAt(keyId.length() - 1);
        }
        return ByteString.copyFrom(bytes);
    }

    @Override
    public void close() throws IOException {
        server.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        if (!socket.startsWith("@")) {
            Files.deleteIfExists(Path.of(socket));
        }
    }
}
