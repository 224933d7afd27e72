package io.leme.store.rpc.call;

import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// An in-process server with this member's own services, and a channel to it. Services that are
/// built on other services (locks, elections, the JSON gateway) call them through it, so that they
/// pass the same checks as clients.
public final class LoopbackServer implements AutoCloseable {
    private static final Context.Key<Boolean> IN_PROCESS =
            Context.keyWithDefault("in process", false);
    private static final Attributes.Key<String> IDENTITY = Attributes.Key.create("identity");

    private final String name;
    private final Server server;
    private final ManagedChannel channel;

    private LoopbackServer(String name, Server server, ManagedChannel channel) {
        this.name = name;
        this.server = server;
        this.channel = channel;
    }

    /// @param interceptors in the order in which calls pass them
    public static LoopbackServer open(
            List<ServerServiceDefinition> services,
            List<ServerInterceptor> interceptors,
            int maxMessageBytes) {
        return open(services, interceptors, maxMessageBytes, "");
    }

    /// @param identity of all clients of this server; empty if they have none
    public static LoopbackServer open(
            List<ServerServiceDefinition> services,
            List<ServerInterceptor> interceptors,
            int maxMessageBytes,
            String identity) {
        String name = "leme-" + UUID.randomUUID();
        InProcessServerBuilder builder =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .maxInboundMessageSize(maxMessageBytes);
        services.forEach(builder::addService);
        interceptors.reversed().forEach(builder::intercept);
        builder.intercept(new InProcessMarker());
        builder.addTransportFilter(
                new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes transport) {
                        return transport.toBuilder().set(IDENTITY, identity).build();
                    }
                });
        try {
            return new LoopbackServer(
                    name,
                    builder.build().start(),
                    InProcessChannelBuilder.forName(name)
                            .directExecutor()
                            .maxInboundMessageSize(Integer.MAX_VALUE)
                            .build());
        } catch (IOException cannotBe) {
            throw new UncheckedIOException("the name is unique", cannotBe);
        }
    }

    /// Whether the current call came through the in-process transport, which reads a response
    /// whenever its client does, and not while it is sent.
    public static boolean isCurrentCallInProcess() {
        return IN_PROCESS.get();
    }

    /// Empty for a call from the port.
    public static Optional<String> identity(ServerCall<?, ?> call) {
        return Optional.ofNullable(call.getAttributes().get(IDENTITY))
                .filter(name -> !name.isEmpty());
    }

    /// The unique name by which gRPC finds this server in the JVM.
    public String name() {
        return name;
    }

    public Channel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static final class InProcessMarker implements ServerInterceptor {
        @Override
        public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                ServerCall<ReqT, RespT> call,
                Metadata metadata,
                ServerCallHandler<ReqT, RespT> next) {
            Context marked = Context.current().withValue(IN_PROCESS, true);
            return Contexts.interceptCall(marked, call, metadata, next);
        }
    }
}
