package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.session.PortServer;
import io.leme.gateway.http.session.StreamOptions;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.machinery.meta.JsonFields;
import java.util.List;

/// The options of a connection as the object that admission sees, such as `PodExecOptions`.
final class ConnectOptions {
    private static final List<String> STREAMS = List.of("stdin", "stdout", "stderr", "tty");

    private ConnectOptions() {}

    static ObjectNode of(ResourceDefinition.Subresource subresource, Exchange exchange) {
        Query query = exchange.request().query();
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        options.put("kind", subresource.kind().kind()).put("apiVersion", "v1");
        switch (subresource.name()) {
            case "proxy" ->
                    JsonFields.putUnlessEmpty(
                            options,
                            "path",
                            ProxyRequest.path((RequestInfo.OfResource) exchange.info()));
            case "portforward" -> putPorts(options, query);
            default -> {
                STREAMS.stream()
                        .filter(name -> query.flag(name).orElse(false))
                        .forEach(name -> options.put(name, true));
                JsonFields.putUnlessEmpty(options, "container", query.text("container"));
            }
        }
        if (subresource.name().equals("exec")) {
            query.all("command").forEach(options.putArray("command")::add);
        }
        return options;
    }

    private static void putPorts(ObjectNode options, Query query) {
        for (String list : query.all("ports")) {
            for (String port : list.split(",", -1)) {
                options.withArrayProperty("ports").add(PortServer.port(port));
            }
        }
    }

    static StreamOptions streams(ObjectNode options) {
        return new StreamOptions(
                options.path("stdin").asBoolean(),
                options.path("stdout").asBoolean(),
                options.path("stderr").asBoolean(),
                options.path("tty").asBoolean());
    }

    static List<Integer> ports(ObjectNode options) {
        return options.path("ports").valueStream().map(JsonNode::asInt).toList();
    }
}
