package io.leme.gateway.http.resource;

import io.leme.common.syntax.GoBoolean;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import java.util.List;

/// A request for a resource that exists.
///
/// @param exchange the request
/// @param info the parsed path and method
/// @param resource the requested resource
record ResourceCall(Exchange exchange, RequestInfo.OfResource info, Resource resource) {
    private static final List<String> BROWSERS = List.of("curl", "Wget", "Mozilla/5.0");

    Request request() {
        return exchange.request();
    }

    ResourceDefinition definition() {
        return resource.definition();
    }

    /// The namespace of the requested objects; empty for cluster-scoped ones. The path of a
    /// namespace object contains its name as a namespace, but the object itself has none.
    String namespace() {
        return definition().namespaced() ? info.namespace() : "";
    }

    NamespacedName name() {
        return new NamespacedName(namespace(), info.name());
    }

    /// The caller's identity and callbacks for the registry.
    RequestContext context() {
        return new RequestContext(exchange.user(), exchange::warn, exchange::requireCreateAllowed);
    }

    /// What the store records about the writes of this request.
    WriteAuthor author() {
        return new WriteAuthor(
                exchange.user().name(),
                exchange.impersonator().map(User::name).orElse(""),
                WriteAuthor.clientOf(request().header("user-agent")),
                info.verb(),
                exchange.auditId());
    }

    /// Whether to indent the response: as the `pretty` parameter says, or if the client is a
    /// browser or a command-line tool.
    boolean isPretty() {
        String asked = request().query().text("pretty");
        if (!asked.isEmpty()) {
            return GoBoolean.parse(asked).orElse(false);
        }
        String agent = request().header("user-agent");
        for (String browser : BROWSERS) {
            if (agent.startsWith(browser)) {
                return true;
            }
        }
        return false;
    }
}
