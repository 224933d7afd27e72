package io.leme.gateway.keys.grpc;

import com.google.protobuf.MessageLite;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.GrpcProtocol;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.LoopCalls;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.filter.KeptDecisions;
import io.leme.gateway.keys.space.KeyFilters;
import io.leme.gateway.keys.space.KeyRight;
import io.leme.gateway.keys.space.KeySpaces;
import io.leme.gateway.keys.space.SpaceContext;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.StatusRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Selects the method of a gRPC call, and its namespace.
public final class GrpcRoutes implements Handler {
    /// Other paths may be those of a pod or of an aggregated API server.
    private static final List<String> PACKAGES =
            List.of("/etcdserverpb.", "/v3lockpb.", "/v3electionpb.", "/lemepb.", "/grpc.");

    private static final String LOGIN_FAILED =
            "etcdserver: authentication failed, invalid user ID or password";

    private final KeyFilters filters;
    private final GatewayHeaders headers;
    private final ClusterMethods cluster;
    private final HealthMethods health;
    private final Map<String, GrpcMethod> methods = new HashMap<>();

    /// @param isHealthy whether the gateway is in touch with its store; may wait briefly
    public GrpcRoutes(KeyFilters filters, Gateways gateways, BooleanSupplier isHealthy) {
        this.health = new HealthMethods(isHealthy);
        this.headers = new GatewayHeaders(gateways);
        this.filters = filters;
        this.cluster = new ClusterMethods(gateways, headers);
        new KeyMethods(headers).addTo(methods);
        new LockMethods(headers).addTo(methods);
        methods.put(
                "/etcdserverpb.Maintenance/Status",
                GrpcMethod.unary(
                        StatusRequest.parser(),
                        KeyRight.GET,
                        (_, keys, _) -> cluster.status(keys)));
    }

    /// The calls that need no thread once their caller is known.
    ///
    /// @param front does to a request what the port does before the filters
    public LoopCalls onLoop(
            KeySpaces spaces,
            KeptDecisions decisions,
            UnaryOperator<Request> front,
            SpaceContext context) {
        var callers = new KnownCallers(filters, spaces, decisions, front, context);
        return (path, head) -> {
            GrpcMethod method = methods.get(path);
            Function<byte[], LoopRequest> decoder = method == null ? null : method.onLoop();
            // The first header of a response reads an object.
            KnownCallers.Caller caller =
                    decoder == null || !headers.knowCluster() ? null : callers.find(head.get());
            return decoder == null || caller == null ? null : new LoopWork(caller, decoder);
        };
    }

    public static boolean isFor(Request request) {
        return request.method().equals("POST")
                && GrpcProtocol.isContentType(request.header("content-type"))
                && PACKAGES.stream().anyMatch(request.path()::startsWith);
    }

    @Override
    public Reply handle(Exchange received) {
        Request request = received.request();
        if (request.path().equals("/etcdserverpb.Auth/Authenticate")) {
            return authenticate(request);
        }
        if (request.path().startsWith(GrpcProtocol.HEALTH)) {
            return health.answer(request);
        }
        EtcdLogin login = EtcdLogin.of(request);
        var exchange = new Exchange(login.applyTo(request));
        GrpcMethod method = methods.get(request.path());
        Reply reply;
        if (method == null) {
            reply =
                    filters.serveAuthenticated(
                            exchange, _ -> answer(exchange, () -> cluster.answer(request)));
        } else {
            Optional<User> user = filters.identify(exchange.request());
            var head =
                    new KeyFilters.Head(
                            login.namespaceOf(request, user), method.right(), method.waits());
            reply =
                    filters.serve(
                            exchange,
                            head,
                            user,
                            () -> method.decoder().apply(request),
                            failure -> GrpcReplies.noted(exchange, failure));
        }
        return GrpcReplies.converted(reply, exchange.request());
    }

    /// The credentials are in the body, so a small one is read from anybody.
    private Reply authenticate(Request request) {
        EtcdLogin login;
        try {
            login =
                    EtcdLogin.of(
                            GrpcFrames.single(
                                    request, AuthenticateRequest.parser(), GrpcFrames.SMALL));
        } catch (StoreException | ApiException unreadable) {
            login = new EtcdLogin("", "");
        }
        EtcdLogin given = login;
        var exchange = new Exchange(given.applyTo(request));
        Reply reply =
                filters.serveAuthenticated(
                        exchange, _ -> answer(exchange, () -> cluster.token(given)));
        if (reply.code() == StatusReason.UNAUTHORIZED.code()) {
            var _ =
                    GrpcReplies.noted(
                            exchange, KeyErrors.rejected(ErrorCode.INVALID_ARGUMENT, LOGIN_FAILED));
            reply = exchange.withResponseFields(reply);
        }
        return GrpcReplies.converted(reply, exchange.request());
    }

    private static Reply answer(Exchange exchange, Supplier<MessageLite> response) {
        try {
            return GrpcReplies.of(response.get());
        } catch (StoreException failure) {
            throw GrpcReplies.noted(exchange, failure);
        }
    }
}
