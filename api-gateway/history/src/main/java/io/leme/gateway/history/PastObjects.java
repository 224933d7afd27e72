package io.leme.gateway.history;

import io.leme.client.history.Moment;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.filter.AuthorizationFilter;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.registry.ObjectForm;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ListOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.RouteErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/// Serves `moments/NAME/objects/PATH`: the ordinary handler answers a get or list of PATH from a
/// resource that is fixed at the moment.
///
/// PATH is made of segments that are decoded already, and is parsed once. Authorization and routing
/// both use that result.
///
/// @param clock of the timestamps in objects
record PastObjects(HistorySources sources, InstantSource clock, Handler routes) {
    /// The segments `moments`, NAME and `objects`.
    private static final int OWN_SEGMENTS = 3;

    private static final String UNREADABLE =
            "objects that can't be decrypted or decoded are left out";

    Reply handle(Exchange exchange, RequestInfo.OfResource info, HistoryCaller caller) {
        exchange.markServed();
        if (!exchange.request().method().equals("GET") || !info.verb().equals("get")) {
            throw RouteErrors.methodNotAllowed();
        }
        MomentName name = MomentName.parse(info.name());
        RequestInfo.OfResource read = ordinaryRead(info, exchange.request().query());
        return caller.audited(
                action(read), read.version(), () -> answer(exchange, read, name, caller));
    }

    private Reply answer(
            Exchange exchange, RequestInfo.OfResource read, MomentName name, HistoryCaller caller) {
        Action.OnResource action = action(read);
        if (!caller.may(action)) {
            throw caller.refusal(action);
        }
        Resource resource = storedResource(read);
        Moment moment = name.resolve(new StoreHistory(sources));
        if (moment.revision() < new ReadRights(caller, sources).of(action)) {
            throw AuthorizationFilter.forbidden(
                    caller.user().name(),
                    ReadRights.inAllNamespaces(action),
                    "that is needed for a moment before the present namespace was created");
        }
        var past = new PastResource(resource.at(moment.revision(), () -> caller.warn(UNREADABLE)));
        var inner = new Exchange(exchange.request());
        inner.setInfo(read);
        inner.setResourceDecorator(_ -> past);
        timeOf(name, moment).ifPresent(time -> inner.setTableClock(InstantSource.fixed(time)));
        try {
            return routes.handle(inner);
        } finally {
            inner.warnings().forEach(exchange::warn);
        }
    }

    private static RequestInfo.OfResource ordinaryRead(RequestInfo.OfResource info, Query query) {
        List<String> segments = info.shape().segments().subList(OWN_SEGMENTS, info.depth());
        if (segments.contains("")
                || !(RequestInfoParser.parse("GET", "/" + String.join("/", segments), query)
                        instanceof RequestInfo.OfResource read)) {
            throw ApiErrors.badRequest(
                    "objects must be followed by the path of a resource, such as /api/v1/pods");
        }
        if (!read.verb().equals("get") && !read.verb().equals("list")) {
            throw ApiErrors.of(
                    StatusReason.METHOD_NOT_ALLOWED, "past objects support only get and list");
        }
        if (read.depth() > 2) {
            throw ApiErrors.badRequest("past objects have no subresources");
        }
        if (!List.of("", "0").contains(query.text("resourceVersion"))) {
            throw ApiErrors.badRequest(
                    "resourceVersion is not allowed, because the moment sets it");
        }
        return read;
    }

    /// Without selectors: an object that they select in the past may be outside of them now.
    private static Action.OnResource action(RequestInfo.OfResource read) {
        return new Action.OnResource(
                read.verb(),
                read.group(),
                read.resource(),
                "",
                read.namespace(),
                read.name(),
                read.version(),
                Selectors.NONE);
    }

    private Resource storedResource(RequestInfo.OfResource read) {
        Resource resource =
                ResourceRoutes.find(sources.catalog().get(), read)
                        .orElseThrow(RouteErrors::notFound);
        GroupResource name = resource.definition().resource().groupResource();
        ObjectForm form =
                resource.form()
                        .orElseThrow(() ->
                                ApiErrors.badRequest(
                                        "%s have no history, because they are not in the store"
                                                .formatted(name)));
        sources.requireInMainStore(new GroupResource(form.storedKind().group(), name.resource()));
        return resource;
    }

    /// The moment on the clock of the objects, which in a simulated cluster may run ahead of that
    /// of the store. Empty for the present, and if it is not known.
    private Optional<Instant> timeOf(MomentName name, Moment moment) {
        Instant now = sources.wallClock().instant();
        return name.time()
                .or(() -> Optional.ofNullable(moment.time()))
                .filter(time -> time.isBefore(now) && !name.text().equals(MomentName.NOW))
                .map(time -> clock.instant().minus(Duration.between(time, now)));
    }

    /// Has no verbs but get and list, and lists without the objects that can't be read.
    private record PastResource(Resource past) implements Resource {
        @Override
        public ResourceDefinition definition() {
            return past.definition();
        }

        @Override
        public ApiObject get(NamespacedName name, String resourceVersion) {
            return past.get(name, resourceVersion);
        }

        @Override
        public ResourceList list(String namespace, ListOptions options) {
            return past.listReadable(namespace, options);
        }
    }
}
