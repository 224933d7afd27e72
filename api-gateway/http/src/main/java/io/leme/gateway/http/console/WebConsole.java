package io.leme.gateway.http.console;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.ConsoleTokens;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The paths below `/console/`. Files and sessions are served in front of the handler chain,
/// because a browser has no credentials before it has signed in; sessions are audited all the same.
/// Links are served behind it, because making one needs a permission.
///
/// Threads: any.
public final class WebConsole {
    static final String ROOT = "/console/";

    private static final String LINKS = ROOT + "links";
    private static final String SESSIONS = ROOT + "sessions";
    private static final int FOUND = 302;
    private static final Logger LOG = LoggerFactory.getLogger(WebConsole.class);

    private final ConsoleTokens tokens;
    private final Handler files;

    public WebConsole(InstantSource clock, LongSupplier nanoTime) {
        this(clock, nanoTime, new ConsoleFiles("gateway"));
    }

    WebConsole(InstantSource clock, LongSupplier nanoTime, ConsoleFiles files) {
        this.files = files;
        this.tokens = new ConsoleTokens(clock, nanoTime, new SecureRandom());
    }

    /// A new link for a user, without scheme and host. Its token is in the fragment, which browsers
    /// send to no server.
    public String link(User user) {
        return ROOT + "#token=" + tokens.link(user, RevocationCheck.NONE);
    }

    /// Accepts the tokens of sessions too.
    public Authenticator authenticator(Authenticator others) {
        return tokens.before(others);
    }

    /// Adds the files and the sessions in front of the handler chain.
    ///
    /// @param sessions calls [#identify] and [#session], and audits them
    public Handler before(Handler chain, Handler sessions) {
        return exchange -> {
            String path = exchange.request().path();
            return switch (path) {
                case "/console" -> redirect();
                case SESSIONS -> sessions.handle(exchange);
                case LINKS -> chain.handle(exchange);
                default -> (path.startsWith(ROOT) ? files : chain).handle(exchange);
            };
        };
    }

    static Reply redirect() {
        return Reply.text(FOUND, "").with("location", ROOT);
    }

    /// Adds the links to the routes at the end of the handler chain.
    public Handler beside(Handler routes) {
        return exchange ->
                exchange.info().path().equals(LINKS)
                        ? link(exchange)
                        : sandboxed(routes.handle(exchange), exchange);
    }

    /// Tabs pass their session on within their origin, so a page of a pod or of an aggregated
    /// server must not have that origin. A browser that navigates to one sends no bearer token.
    private static Reply sandboxed(Reply reply, Exchange exchange) {
        // Behind kubectl proxy, every page has the proxy's credentials anyway.
        boolean localProxy =
                Set.of("127.0.0.1", "::1").contains(exchange.request().header("x-forwarded-for"));
        return exchange.isRelayed()
                        && !localProxy
                        && exchange.request().credentials().bearerToken().isEmpty()
                ? reply.with("content-security-policy", "sandbox allow-scripts allow-forms")
                : reply;
    }

    private Reply link(Exchange exchange) {
        if (!exchange.request().method().equals("POST")) {
            throw RouteErrors.methodNotAllowed();
        }
        // A session would outlast the right to impersonate, or renew itself for ever.
        if (exchange.impersonator().isPresent()
                || exchange.user().equals(User.ANONYMOUS)
                || ConsoleTokens.isOfSession(exchange.user())) {
            throw ApiErrors.of(
                    StatusReason.FORBIDDEN,
                    "a link to the console needs the user's own credentials: neither"
                            + " impersonation nor a session of the console");
        }
        return created(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("token", tokens.link(exchange.user(), exchange.revocation())));
    }

    /// Names the user who signs in or out. Signing out of a session that has ended is no error.
    public void identify(Exchange exchange) {
        Request request = exchange.request();
        Optional<User> holder = request.credentials().bearerToken().flatMap(tokens::holder);
        if (holder.isEmpty() && request.method().equals("POST")) {
            throw ApiErrors.unauthorized();
        }
        holder.ifPresent(exchange::setUser);
    }

    /// Signs in or out.
    public Reply session(Exchange exchange) {
        Request request = exchange.request();
        String token = request.credentials().bearerToken().orElse("");
        return switch (request.method()) {
            case "POST" ->
                    tokens.signIn(token)
                            .map(session -> signedIn(session, request))
                            .orElseThrow(ApiErrors::unauthorized);
            case "DELETE" -> {
                tokens.signOut(token);
                yield Reply.json(Reply.OK, JsonText.compact(JsonNodeFactory.instance.objectNode()));
            }
            default -> throw RouteErrors.methodNotAllowed();
        };
    }

    private static Reply signedIn(ConsoleTokens.Session session, Request request) {
        LOG.info(
                "{} has signed in to the console from {}", session.user().name(), request.remote());
        return created(
                JsonNodeFactory.instance
                        .objectNode()
                        .put("token", session.token())
                        .put("user", session.user().name())
                        .put(
                                "expires",
                                session.expires().truncatedTo(ChronoUnit.SECONDS).toString()));
    }

    private static Reply created(ObjectNode secret) {
        return Reply.json(Reply.CREATED, JsonText.compact(secret))
                .with("cache-control", "no-store");
    }
}
