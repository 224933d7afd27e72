package io.leme.store.rpc.call;

import io.grpc.Context;
import io.grpc.Metadata;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.Caller;
import io.leme.store.service.CallerAuthenticator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The credentials of a call: a token in its metadata, or the common name in the client's
/// certificate. They travel in the gRPC context of the call. While authentication is off they are
/// left out, except for calls in which the client may send more than one message: authentication
/// may be turned on while such a call is open.
public record CallerCredentials(Optional<String> token, Optional<String> commonName) {
    public static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    public static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    static final CallerCredentials NONE = new CallerCredentials(Optional.empty(), Optional.empty());

    private static final Context.Key<CallerCredentials> CURRENT =
            Context.keyWithDefault("credentials", NONE);
    private static final String BEARER = "Bearer ";

    /// The first of several, as in etcd.
    public static Optional<String> token(Metadata metadata) {
        Iterable<String> tokens = metadata.getAll(TOKEN);
        if (tokens == null) {
            tokens = metadata.getAll(AUTHORIZATION);
        }
        return Optional.ofNullable(tokens)
                .map(all -> all.iterator().next())
                .map(text -> text.startsWith(BEARER) ? text.substring(BEARER.length()) : text);
    }

    /// Whether a login has identified the caller of the current call, and not a certificate.
    public static boolean hasToken() {
        return current().token.isPresent();
    }

    static CallerCredentials current() {
        return CURRENT.get();
    }

    Context addTo(Context context) {
        return context.withValue(CURRENT, this);
    }

    /// The caller of the current call.
    ///
    /// @throws io.leme.store.error.StoreErrorException when the token is unknown
    public static Caller caller(CallerAuthenticator callers) {
        if (!callers.isAuthOn()) {
            return callers.nobody();
        }
        CallerCredentials credentials = current();
        return callers.find(credentials.token, credentials.commonName);
    }

    /// Starts a request for the caller of the current call. A refusal fails the result.
    public static <T> CompletableFuture<T> asCaller(
            CallerAuthenticator callers, Function<Caller, CompletableFuture<T>> request) {
        try {
            return request.apply(caller(callers));
        } catch (StoreErrorException refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }
}
