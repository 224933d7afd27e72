package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.ResourceRoutes;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.Optional;
import java.util.function.Supplier;

/// Handles the requests for kubelets and pods, and hands all others on.
public final class ConnectHandler implements Handler {
    private final Supplier<ResourceCatalog> catalog;
    private final AdmissionChain admission;
    private final StreamBudget budget;
    private final PodStreams streams;
    private final Proxies proxies;
    private final Handler others;

    /// @param simulation empty if this gateway simulates no nodes
    public ConnectHandler(
            Supplier<ResourceCatalog> catalog,
            AdmissionChain admission,
            Backends backends,
            Optional<ContainerSimulation> simulation,
            MemoryBudget memory,
            Handler others) {
        this.budget = new StreamBudget(memory);
        var targets =
                new ObjectTargets(
                        catalog,
                        backends,
                        simulation.map(each -> new SimulatedKubelet(each, budget)));
        this.catalog = catalog;
        this.admission = admission;
        this.streams = new PodStreams(targets, budget);
        this.proxies = new Proxies(targets, backends);
        this.others = others;
    }

    @Override
    public Reply handle(Exchange exchange) {
        if (!(exchange.info() instanceof RequestInfo.OfResource info) || !info.isConnect()) {
            return others.handle(exchange);
        }
        Optional<ResourceDefinition> definition =
                ResourceRoutes.find(catalog.get(), info).map(Resource::definition);
        Optional<ResourceDefinition.Subresource> served =
                definition.flatMap(each -> each.subresource(info.subresource()));
        if (served.isEmpty()) {
            return others.handle(exchange);
        }
        exchange.markServed();
        ResourceRoutes.requireBuiltIn(exchange.request().method(), info, definition.get());
        GroupVersionResource resource = definition.get().resource();
        var name = new NamespacedName(info.namespace(), info.name());
        return switch (info.subresource()) {
            case "log" -> streams.log(name, exchange.request());
            case "proxy" -> {
                ObjectNode options = admit(exchange, resource, name, served.get());
                var request = ProxyRequest.of(exchange, options.path("path").asText(""));
                yield budget.open(exchange.request(), 0, () -> proxies.pass(info, request));
            }
            default -> {
                // A WebSocket begins with a GET, which must not be enough to run a command.
                if (!info.verb().equals("create")) {
                    exchange.requireCreateAllowed();
                }
                ObjectNode options = admit(exchange, resource, name, served.get());
                yield streams.connect(info.subresource(), name, options, exchange.request());
            }
        };
    }

    /// Charges a connection that another handler keeps open, until its reply has ended.
    public Reply charged(Request request, Supplier<Reply> connect) {
        return budget.open(request, 0, connect);
    }

    /// @return the options, as mutating admission has left them
    private ObjectNode admit(
            Exchange exchange,
            GroupVersionResource resource,
            NamespacedName name,
            ResourceDefinition.Subresource subresource) {
        if (exchange.request().query().first("dryRun").isPresent()) {
            throw ApiErrors.badRequest("dryRun is not supported");
        }
        ObjectNode options = ConnectOptions.of(subresource, exchange);
        admission.connect(
                new AdmissionRequest(
                        AdmissionRequest.Operation.CONNECT,
                        resource,
                        subresource.kind(),
                        name.namespace(),
                        name.name(),
                        subresource.name(),
                        options,
                        null,
                        exchange.user(),
                        false,
                        exchange::warn,
                        JsonNodeFactory.instance::objectNode));
        return options;
    }
}
