package io.leme.gateway.history;

import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import java.time.InstantSource;
import java.util.List;

/// Prepares the requests for the group, and hands all others on.
///
/// @param clock of the timestamps in objects
/// @param routes the end of the handler chain
public record HistoryHandler(HistorySources sources, InstantSource clock, Handler routes)
        implements Handler {

    /// The resources of the group.
    public List<Resource> resources() {
        return List.of(
                new ChangeResource(sources),
                new ComparisonResource(sources),
                new MomentResource(sources));
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!(exchange.info() instanceof RequestInfo.OfResource info)
                || !info.group().equals(HistoryGroup.VERSION.group())
                || !info.version().equals(HistoryGroup.VERSION.version())) {
            return routes.handle(exchange);
        }
        exchange.audit().ifPresent(RequestAudit::omitResponse);
        var caller = new HistoryCaller(exchange);
        return caller.around(() ->
                asksForObjects(info)
                        ? new PastObjects(sources, clock, routes).handle(exchange, info, caller)
                        : routes.handle(exchange));
    }

    private boolean asksForObjects(RequestInfo.OfResource info) {
        return info.resource().equals(MomentResource.PLURAL)
                && info.subresource().equals(MomentResource.OBJECTS)
                && info.namespace().isEmpty()
                && !info.shape().belowNamespace()
                && ResourceRoutes.find(sources.catalog().get(), info).isPresent();
    }
}
