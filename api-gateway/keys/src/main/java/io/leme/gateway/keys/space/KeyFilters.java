package io.leme.gateway.keys.space;

import io.leme.client.error.StoreException;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Sends the requests of REST and gRPC through the filters that requests for objects pass, as
/// requests for `keys.kv.leme.io`. No action runs without them.
///
/// Threads: any.
public final class KeyFilters {
    /// What the end of a chain does for the request of this thread.
    private static final ScopedValue<Handler> ACTION = ScopedValue.newInstance();

    private final KeySpaces spaces;
    private final Authenticator authenticator;
    private final Handler full;
    private final Handler authenticating;
    private final Handler recheck;

    /// Each builds a chain of filters around a handler.
    ///
    /// @param full all filters
    /// @param authenticating audit and authentication, for calls that need no right
    /// @param recheck those that decide about access
    public record Chains(
            Authenticator authenticator,
            UnaryOperator<Handler> full,
            UnaryOperator<Handler> authenticating,
            UnaryOperator<Handler> recheck) {}

    /// What is known of a request before its body is read.
    ///
    /// @param right that such a request needs at most
    /// @param waits whether it may stay open
    public record Head(String namespace, KeyRight right, boolean waits) {}

    public KeyFilters(KeySpaces spaces, Chains chains) {
        Handler action = exchange -> ACTION.get().handle(exchange);
        this.spaces = spaces;
        this.authenticator = chains.authenticator();
        this.full = chains.full().apply(action);
        this.authenticating = chains.authenticating().apply(action);
        this.recheck = chains.recheck().apply(_ -> Reply.text(Reply.OK, ""));
    }

    /// The user of valid credentials. It decides nothing: the filters authenticate again.
    public Optional<User> identify(Request request) {
        return authenticator.authenticate(request.credentials())
                                instanceof
                                AuthenticationResult.Known(var user, _, var revocation, _)
                        && revocation.status() == RevocationCheck.Status.GOOD
                        && !user.equals(User.ANONYMOUS)
                ? Optional.of(user)
                : Optional.empty();
    }

    /// Serves a request whose rights depend on its body, which is read before the filters only for
    /// a caller who is known. Other callers need the right of the head too.
    ///
    /// @param failure turns a failure of the store into that of the request
    public Reply serve(
            Exchange exchange,
            Head head,
            Optional<User> known,
            Supplier<KeyRequest> decoder,
            Function<StoreException, ApiException> failure) {
        if (known.isEmpty()) {
            return serve(exchange, head, decoder, failure);
        }
        RequestMemory.current().ifPresent(memory -> memory.assignTo(known.get().name()));
        KeyRequest request;
        try {
            request = decoder.get();
        } catch (ApiException | StoreException invalid) {
            request =
                    new KeyRequest(
                            head.right(),
                            (_, _) -> {
                                throw invalid;
                            });
        }
        KeyRequest decoded = request;
        return serve(
                exchange,
                new Head(head.namespace(), decoded.rights().getFirst(), head.waits()),
                () -> decoded,
                failure);
    }

    /// Serves a request that is decoded when the filters have authorized its head.
    public Reply serve(
            Exchange exchange,
            Head head,
            Supplier<KeyRequest> decoder,
            Function<StoreException, ApiException> failure) {
        exchange.setInfo(
                head.right().info(exchange.request().path(), head.namespace(), head.waits()));
        return pass(
                full,
                exchange,
                admitted -> {
                    admitted.markServed();
                    if (!NameRules.dnsLabel(head.namespace()).isEmpty()) {
                        throw ApiErrors.badRequest(
                                GoText.quoted(head.namespace())
                                        + " is not the name of a namespace");
                    }
                    try {
                        KeyRequest request = decoder.get();
                        var caller = new KeyCaller(admitted, recheck);
                        caller.require(request.rights());
                        return spaces.with(
                                head.namespace(), keys -> request.action().apply(keys, caller));
                    } catch (StoreException e) {
                        throw failure.apply(e);
                    }
                });
    }

    /// Serves a request that every authenticated user may make, and that reads no keys.
    public Reply serveAuthenticated(Exchange exchange, Handler action) {
        exchange.setInfo(new RequestInfo.OfPath(exchange.request().path(), "post"));
        return pass(
                authenticating,
                exchange,
                admitted -> {
                    if (admitted.user().equals(User.ANONYMOUS)) {
                        throw ApiErrors.unauthorized();
                    }
                    return action.handle(admitted);
                });
    }

    private static Reply pass(Handler chain, Exchange exchange, Handler action) {
        return ScopedValue.where(ACTION, action).call(() -> chain.handle(exchange));
    }
}
