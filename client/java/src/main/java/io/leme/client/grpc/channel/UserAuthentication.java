package io.leme.client.grpc.channel;

import io.grpc.CallCredentials;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import io.leme.wire.rpc.AuthGrpc;
import io.leme.wire.rpc.AuthenticateRequest;
import io.leme.wire.rpc.AuthenticateResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Sends a token of the user with each request and stream. The store gives one for the password,
/// and takes it until it was unused for some minutes.
final class UserAuthentication {
    static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    static final String NO_USER = "etcdserver: user name is empty";
    private static final String NOT_ENABLED = "etcdserver: authentication is not enabled";

    /// The errors after which etcd's Go client logs in again, the last one in the words of etcd
    /// 3.4. A client has no token if authentication was off when it asked, as on a new standby.
    private static final Set<String> TOKEN_REFUSALS =
            Set.of(
                    ErrorReason.INVALID_AUTH_TOKEN.text(),
                    NO_USER,
                    "etcdserver: revision of auth store is old",
                    "auth: revision in header is old");

    private final String user;
    private final Callable<String> password;
    private final Duration timeout;
    private final Executor executor;
    private @Nullable CompletableFuture<String> token;

    /// @param password is asked at each login, on the executor
    UserAuthentication(
            String user, Callable<String> password, Duration timeout, Executor executor) {
        this.user = user;
        this.password = password;
        this.timeout = timeout;
        this.executor = executor;
    }

    static boolean refusesToken(StoreException failure) {
        return TOKEN_REFUSALS.contains(failure.text());
    }

    /// The interceptor for one member. A login is among its `calls`, because the requests to all
    /// members wait for it.
    ClientInterceptor interceptor(OpenCalls calls) {
        return new ClientInterceptor() {
            @Override
            public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
                    MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
                String login = AuthGrpc.getAuthenticateMethod().getFullMethodName();
                if (method.getFullMethodName().equals(login) || ReadProbe.isProbe(options)) {
                    return next.newCall(method, options);
                }
                return next.newCall(method, options.withCallCredentials(new Token(next, calls)));
            }
        };
    }

    /// The store has refused a token: the next request asks for another one. Requests that are
    /// refused while that is on its way share it.
    synchronized void expire() {
        if (token != null && token.isDone()) {
            token = null;
        }
    }

    private synchronized CompletableFuture<String> token(Channel channel, OpenCalls calls) {
        CompletableFuture<String> known = token;
        if (known == null || known.isCompletedExceptionally()) {
            known =
                    CompletableFuture.supplyAsync(this::readPassword, executor)
                            .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                            .thenCompose(secret -> authenticate(channel, calls, secret));
            token = known;
        }
        return known;
    }

    /// A failure is temporary, because a file that is being replaced must not end the streams.
    private String readPassword() {
        try {
            return password.call();
        } catch (Exception failure) {
            throw Status.UNAVAILABLE
                    .withDescription("the password can't be read: " + failure)
                    .asRuntimeException();
        }
    }

    private CompletableFuture<String> authenticate(
            Channel channel, OpenCalls calls, String secret) {
        var result = new CompletableFuture<String>();
        CallOptions options =
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS);
        calls.send(
                channel.newCall(AuthGrpc.getAuthenticateMethod(), options),
                AuthenticateRequest.newBuilder().setName(user).setPassword(secret).build(),
                new StreamObserver<AuthenticateResponse>() {
                    @Override
                    public void onNext(AuthenticateResponse response) {
                        result.complete(response.getToken());
                    }

                    // A store without authentication needs no token.
                    @Override
                    public void onError(Throwable failure) {
                        if (NOT_ENABLED.equals(Status.fromThrowable(failure).getDescription())) {
                            result.complete("");
                        } else {
                            result.completeExceptionally(failure);
                        }
                    }

                    @Override
                    public void onCompleted() {}
                });
        return result;
    }

    /// The credentials of one call.
    private final class Token extends CallCredentials {
        private final Channel channel;
        private final OpenCalls calls;

        Token(Channel channel, OpenCalls calls) {
            this.channel = channel;
            this.calls = calls;
        }

        @Override
        public void applyRequestMetadata(
                RequestInfo request, Executor executor, MetadataApplier applier) {
            var unused =
                    token(channel, calls)
                            .whenComplete((value, failure) -> {
                                if (failure != null) {
                                    applier.fail(refusal(Status.fromThrowable(failure)));
                                } else {
                                    applier.apply(headers(value));
                                }
                            });
        }

        /// etcd answers a wrong password with INVALID_ARGUMENT, which gRPC takes for a fault of the
        /// credentials themselves and makes INTERNAL.
        private static Status refusal(Status status) {
            return switch (status.getCode()) {
                case INVALID_ARGUMENT, FAILED_PRECONDITION, NOT_FOUND ->
                        Status.UNAUTHENTICATED.withDescription(status.getDescription());
                default -> status;
            };
        }

        private static Metadata headers(String value) {
            Metadata headers = new Metadata();
            if (!value.isEmpty()) {
                headers.put(TOKEN, value);
            }
            return headers;
        }
    }
}
