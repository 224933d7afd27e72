package io.leme.gateway.http.filter;

import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.flow.RequestLimiter;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.meta.release.Features;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// All filters in the order of execution. It is the order of kube-apiserver, which clients can
/// observe: an audit ID on every response, and 401 before 429 before 403 before 404.
public final class HandlerChain {
    private HandlerChain() {}

    /// The components that the filters call.
    ///
    /// @param authenticator identifies callers
    /// @param authorizer checks their permissions
    /// @param rules tells whether the cached roles and policies may be used
    /// @param flows limits concurrent requests
    /// @param trail records audit events
    /// @param deadlines cancels slow requests
    /// @param clock times requests
    public record Parts(
            Authenticator authenticator,
            Authorizer authorizer,
            RuleFreshness rules,
            RequestLimiter flows,
            AuditTrail trail,
            RequestDeadlineFilter deadlines,
            InstantSource clock) {}

    /// The full chain, which ends in the handler.
    ///
    /// @param metrics counts requests
    /// @param writer encodes errors for clients that accept protobuf
    public static Handler around(
            Handler handler,
            Parts parts,
            RequestMetrics metrics,
            ProtobufWriter writer,
            Features features,
            Optional<RequestInterceptor> interceptor) {
        List<Filter> filters = new ArrayList<>();
        filters.add(new AuditIdFilter(parts.clock())::handle);
        filters.add(HandlerChain::forbidCaching);
        filters.add(new GzipFilter(features));
        filters.add(new MetricsFilter(metrics, parts.clock()));
        filters.add(new WarningFilter());
        filters.add(new ErrorFilter(writer));
        filters.add(HandlerChain::parse);
        if (parts.trail().isEnabled()) {
            filters.add(new AuditFilter(parts.trail())::handle);
        }
        filters.add(parts.deadlines());
        filters.add(authentication(parts));
        if (parts.trail().isEnabled()) {
            filters.add(AuditFilter::receive);
        }
        filters.add(new ImpersonationFilter(parts.authorizer(), features));
        interceptor.map(HandlerChain::intercepting).ifPresent(filters::add);
        filters.add(new FlowControlFilter(parts.flows()));
        filters.add(new AuthorizationFilter(parts.authorizer()));
        filters.add(
                new RecheckFilter(
                        parts.authenticator(),
                        parts.authorizer(),
                        features,
                        RecheckFilter.SWEEP_PAUSE));
        filters.add(new MemoryFilter());
        return Filter.chain(filters, handler);
    }

    /// The chain around a handler that has credentials of its own and needs no permission. Its
    /// requests are audited like all others.
    ///
    /// @param authentication sets the user of a request, or refuses it
    public static Handler audited(
            Handler handler,
            RequestInterceptor authentication,
            Parts parts,
            ProtobufWriter writer) {
        return withAudit(handler, intercepting(authentication), parts, writer);
    }

    /// The chain around a handler that every authenticated user may call.
    public static Handler authenticated(Handler handler, Parts parts, ProtobufWriter writer) {
        return withAudit(handler, authentication(parts), parts, writer);
    }

    private static Handler withAudit(
            Handler handler, Filter authentication, Parts parts, ProtobufWriter writer) {
        List<Filter> filters = new ArrayList<>();
        filters.add(new AuditIdFilter(parts.clock())::handle);
        filters.add(new ErrorFilter(writer));
        filters.add(HandlerChain::parse);
        if (parts.trail().isEnabled()) {
            filters.add(new AuditFilter(parts.trail())::handle);
        }
        filters.add(parts.deadlines());
        filters.add(authentication);
        filters.add(AuditFilter::receive);
        return Filter.chain(filters, handler);
    }

    /// The filters that decide about access, for a request that has passed them and is still open.
    /// They throw if the credentials have expired or a permission has been revoked since.
    public static Handler recheck(Handler handler, Parts parts, Features features) {
        return deciding(handler, authentication(parts), parts.authorizer(), features);
    }

    static Handler deciding(
            Handler handler, Filter authentication, Authorizer authorizer, Features features) {
        return Filter.chain(
                List.of(
                        authentication,
                        new ImpersonationFilter(authorizer, features),
                        new AuthorizationFilter(authorizer)),
                handler);
    }

    private static Filter authentication(Parts parts) {
        return new RuleFreshnessFilter(
                parts.rules(),
                new AuthenticationFilter(parts.authenticator()),
                RuleFreshnessFilter.STANDARD_WAIT);
    }

    private static Filter intercepting(RequestInterceptor interceptor) {
        return (exchange, next) -> {
            interceptor.intercept(exchange);
            return next.handle(exchange);
        };
    }

    /// The chain until authentication and authorization are available, around a handler whose
    /// responses anyone may see.
    ///
    /// @param writer encodes errors for clients that accept protobuf
    public static Handler beforeStart(Handler handler, ProtobufWriter writer) {
        return Filter.chain(
                List.of(HandlerChain::forbidCaching, new ErrorFilter(writer), HandlerChain::parse),
                handler);
    }

    /// Parses the request's path and method into a [RequestInfo], before the caller is
    /// authenticated. A request for keys has been parsed before it enters the chain.
    static Reply parse(Exchange exchange, Handler next) {
        if (exchange.findInfo().isPresent()) {
            return next.handle(exchange);
        }
        Request request = exchange.request();
        exchange.setInfo(
                RequestInfoParser.parse(request.method(), request.path(), request.query()));
        return next.handle(exchange);
    }

    /// Forbids caching of replies that don't set `Cache-Control` themselves.
    private static Reply forbidCaching(Exchange exchange, Handler next) {
        Reply reply = next.handle(exchange);
        for (HttpField field : reply.fields()) {
            if (field.name().equals("cache-control")) {
                return reply;
            }
        }
        return reply.with("cache-control", "no-cache, private");
    }
}
