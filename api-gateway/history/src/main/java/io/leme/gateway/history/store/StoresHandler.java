package io.leme.gateway.history.store;

import io.leme.common.top.ClientName;
import io.leme.common.top.KeyGrouping;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.history.HistoryGroup;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.filter.SourceIps;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/// Counts the gets, lists and watches of stored objects, and gives `stores` its request. Any
/// request that fails counts as a read, because the store sees at most the gateway's own read of
/// the object then.
///
/// Reads are counted only while a client is polling `top`. Watches are always wrapped, because
/// polling may begin while they are open.
///
/// @param routes the end of the handler chain
public record StoresHandler(StoreSources sources, StoreResource resource, Handler routes)
        implements Handler {
    private static final Set<String> STORED_SUBRESOURCES = Set.of("", "status", "scale");

    @Override
    public Reply handle(Exchange exchange) {
        resource.sample();
        if (!(exchange.info() instanceof RequestInfo.OfResource info)) {
            return routes.handle(exchange);
        }
        if (asksForStores(info)) {
            if (info.subresource().equals(StoreResource.TOP)) {
                // An audit log may have readers who may not list what the caller may.
                exchange.audit().ifPresent(RequestAudit::omitResponse);
            }
            exchange.setResourceDecorator(_ -> resource.boundTo(exchange));
        }
        Reply reply;
        try {
            reply = routes.handle(exchange);
        } catch (ApiException failure) {
            if (isAnybodyLooking()) {
                counter(exchange, info).ifPresent(CountedReplies::countFailure);
            }
            throw failure;
        }
        return isCounted(info)
                ? counter(exchange, info).map(counter -> counter.of(reply)).orElse(reply)
                : reply;
    }

    private static boolean asksForStores(RequestInfo.OfResource info) {
        return info.resource().equals(StoreResource.PLURAL)
                && info.group().equals(HistoryGroup.VERSION.group())
                && info.version().equals(HistoryGroup.VERSION.version());
    }

    private boolean isCounted(RequestInfo.OfResource info) {
        return switch (info.verb()) {
            case "watch" -> true;
            case "get", "list" ->
                    isAnybodyLooking() && STORED_SUBRESOURCES.contains(info.subresource());
            default -> false;
        };
    }

    private boolean isAnybodyLooking() {
        for (ServedStore store : sources.stores()) {
            if (store.meter().isCounting()) {
                return true;
            }
        }
        return false;
    }

    private Optional<CountedReplies> counter(Exchange exchange, RequestInfo.OfResource info) {
        return ResourceRoutes.find(sources.catalog().get(), info)
                .flatMap(found -> counter(exchange, info, found));
    }

    private Optional<CountedReplies> counter(
            Exchange exchange, RequestInfo.OfResource info, Resource found) {
        return found.form()
                .flatMap(form -> {
                    var stored = new GroupResource(form.storedKind().group(), info.resource());
                    String key = key(info, form, found.definition().namespaced());
                    return sources.stores().stream()
                            .filter(store -> store.holds().test(stored))
                            .findFirst()
                            .map(store -> new CountedReplies(store.meter(), key, client(exchange)));
                });
    }

    /// The name of a list comes from its field selector, and may be any text.
    private String key(RequestInfo.OfResource info, ObjectForm form, boolean namespaced) {
        String key = sources.root() + VisiblePrefixes.belowRoot(form);
        if (!namespaced || !info.namespace().isEmpty()) {
            key += namespaced ? info.namespace() + "/" : "";
            key += info.name().contains("/") ? "" : info.name();
        }
        return KeyGrouping.key(key.getBytes(StandardCharsets.UTF_8));
    }

    private static ClientName client(Exchange exchange) {
        Request request = exchange.request();
        return new ClientName(
                exchange.user().name(),
                ClientName.program(request.header("user-agent")),
                SourceIps.peer(request.remote()).orElse(""),
                exchange.impersonator().map(User::name).orElse(""));
    }
}
