package io.leme.gateway.http.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.StatusReply;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/// The console of a store without a gateway, in front of a read-only API. Other users of the
/// machine and any page in the browser can reach its port, so the API needs a session.
///
/// Threads: any.
public final class LocalConsole implements Handler {
    /// Any other name may be that of a site that has pointed it here. A tunnel may change the port.
    private static final Pattern HOST = Pattern.compile("(127\\.0\\.0\\.1|localhost)(:\\d+)?");

    private final WebConsole console;
    private final Authenticator sessions;
    private final Function<Request, JsonNode> api;

    /// @param api answers a GET, or throws an [ApiException]
    public LocalConsole(
            InstantSource clock, LongSupplier nanoTime, Function<Request, JsonNode> api) {
        this.console = new WebConsole(clock, nanoTime, new ConsoleFiles("store"));
        this.sessions = console.authenticator(_ -> AuthenticationResult.INVALID_TOKEN);
        this.api = api;
    }

    /// As [WebConsole#link]. The name is only shown.
    public String link(String user) {
        return console.link(new User(user, "", List.of()));
    }

    @Override
    public Reply handle(Exchange exchange) {
        Request request = exchange.request();
        String host = request.header(request.headers("host").isEmpty() ? ":authority" : "host");
        try {
            if (!HOST.matcher(host).matches()) {
                throw ApiErrors.of(
                        StatusReason.FORBIDDEN, "the host must be 127.0.0.1 or localhost");
            }
            return request.path().equals("/")
                    ? WebConsole.redirect()
                    : console.before(this::read, console::session).handle(exchange);
        } catch (ApiException refused) {
            return StatusReply.json(refused.status());
        }
    }

    private Reply read(Exchange exchange) {
        Request request = exchange.request();
        if (!(sessions.authenticate(request.credentials()) instanceof AuthenticationResult.Known)) {
            throw ApiErrors.unauthorized();
        }
        if (!request.method().equals("GET")) {
            throw RouteErrors.methodNotAllowed();
        }
        return Reply.json(Reply.OK, JsonText.compact(api.apply(request)))
                .with("x-content-type-options", "nosniff")
                .with("cache-control", "no-store");
    }
}
