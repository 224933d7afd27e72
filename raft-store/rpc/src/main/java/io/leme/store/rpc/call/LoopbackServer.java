package io.leme.store.rpc.call;

import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerTransportFilter;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.leme.common.direct.DirectCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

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
        if (!identity.isEmpty()) {
            DirectCalls.SERVERS.put(name, direct(services, interceptors, identity));
        }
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

    private static DirectCalls direct(
            List<ServerServiceDefinition> services,
            List<ServerInterceptor> interceptors,
            String identity) {
        Map<String, ServerMethodDefinition<?, ?>> methods = new HashMap<>();
        for (ServerServiceDefinition service : services) {
            ServerInterceptors.interceptForward(service, interceptors)
                    .getMethods()
                    .forEach(each ->
                            methods.put(each.getMethodDescriptor().getFullMethodName(), each));
        }
        Attributes attributes = Attributes.newBuilder().set(IDENTITY, identity).build();
        Context marked = Context.ROOT.withValue(IN_PROCESS, true);
        return new DirectCalls() {
            @Override
            public <Q, R> CompletableFuture<R> call(
                    MethodDescriptor<Q, R> method, Q request, Metadata headers) {
                var served = Objects.requireNonNull(methods.get(method.getFullMethodName()));
                return new DirectCall<>(served, method, attributes, marked)
                        .start(method.streamRequest(request), headers);
            }
        };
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
        DirectCalls.SERVERS.remove(name);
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
