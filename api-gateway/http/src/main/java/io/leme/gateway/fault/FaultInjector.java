package io.leme.gateway.fault;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.memory.MemoryKind;
import io.leme.machinery.codec.BodyFormat;
import io.leme.machinery.codec.DecodedObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Delays the requests that rules select, and lets their verbs run on a [FaultyResource].
///
/// A delay happens here, before the request has a seat or is charged for its work, so that it slows
/// nobody else. All other faults happen after authorization.
public record FaultInjector(
        FaultRules rules, Supplier<ResourceCatalog> catalog, ObjectDecoder decoder)
        implements RequestInterceptor {

    @Override
    public void intercept(Exchange exchange) {
        List<ActiveRule> active = rules.active();
        // A watch may be selected by a rule that comes later.
        if (exchange.info() instanceof RequestInfo.OfResource info
                && (info.verb().equals("watch") || selects(active, exchange.user()))
                && !info.group().equals(MemoryKind.SIMULATION.group())
                && !info.isConnect()) {
            ResourceRoutes.find(catalog.get(), info)
                    .ifPresent(found -> intercept(exchange, target(exchange, info, found), active));
        }
    }

    private void intercept(Exchange exchange, FaultTarget target, List<ActiveRule> active) {
        FaultRules.pick(active, target, List.of(FaultType.DELAY)).forEach(FaultInjector::delay);
        exchange.setResourceDecorator(resource -> new FaultyResource(resource, target, rules));
    }

    private static boolean selects(List<ActiveRule> active, User user) {
        return !active.isEmpty() && active.stream().anyMatch(rule -> rule.selector().selects(user));
    }

    private FaultTarget target(Exchange exchange, RequestInfo.OfResource info, Resource resource) {
        Request request = exchange.request();
        boolean nameInBody = info.verb().equals("create") && info.name().isEmpty();
        return new FaultTarget(
                exchange.user(),
                info.verb(),
                resource.definition(),
                info.subresource(),
                info.namespace(),
                nameInBody ? nameInBody(request, resource.definition()) : info.name(),
                request.query().text("labelSelector")
                        + "\n"
                        + request.query().text("fieldSelector"),
                Optional.empty());
    }

    /// Empty for a body that the handler will refuse.
    private String nameInBody(Request request, ResourceDefinition definition) {
        Optional<BodyFormat> format = BodyFormat.ofContentType(request.header("content-type"));
        if (format.isEmpty()) {
            return "";
        }
        byte[] body = request.body().get();
        try {
            if (format.get() == BodyFormat.JSON || (body.length > 0 && body[0] == '{')) {
                return nameInJson(body);
            }
            DecodedObject decoded =
                    decoder.decode(format.get(), body, definition.kind(), FieldValidation.IGNORE);
            ObjectMeta meta = ObjectMeta.of(decoded.object());
            return meta.name().isEmpty() ? meta.generateName() : meta.name();
        } catch (ApiException | IOException _) {
            return "";
        }
    }

    /// Builds no tree, because the request is not charged for one yet. The readers of the other
    /// formats charge for theirs.
    private static String nameInJson(byte[] body) throws IOException {
        String name = textAt(body, "/metadata/name");
        return name.isEmpty() ? textAt(body, "/metadata/generateName") : name;
    }

    private static String textAt(byte[] json, String pointer) throws IOException {
        try (var parser =
                new FilteringParserDelegate(
                        JsonText.parser(json),
                        new JsonPointerBasedFilter(pointer),
                        TokenFilter.Inclusion.ONLY_INCLUDE_ALL,
                        false)) {
            return parser.nextToken() == JsonToken.VALUE_STRING ? parser.getText() : "";
        }
    }

    private static void delay(InjectedFault fault) {
        if (!fault.inject("delayed by " + fault.durationText())) {
            return;
        }
        try {
            fault.rule().sleep(fault.duration().toNanos());
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw ApiErrors.timeout("the request was cancelled");
        }
    }
}
