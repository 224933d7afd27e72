package io.leme.gateway.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedWebhook;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/// The admission or conversion webhook that a `clientConfig` names. Each call of a service goes to
/// what stands behind it at that moment.
///
/// Threads: any; callers block.
public final class ConfiguredWebhook {
    private final WebhookConnections connections;
    private final Optional<ServiceReference> service;
    private final WebhookClient client;

    /// @param clientConfig if it is invalid, each call fails
    /// @param maxAnswerBytes of one answer
    public ConfiguredWebhook(
            WebhookConnections connections, JsonNode clientConfig, long maxAnswerBytes) {
        this.connections = connections;
        this.service = ServiceReference.in(clientConfig);
        this.client = new WebhookClient(connections, clientConfig, maxAnswerBytes);
    }

    /// Posts a review and returns the answer.
    ///
    /// @param query appended to the address; may be empty
    /// @throws WebhookCallException if there is no proper answer in time
    public ObjectNode post(SimulatedWebhook.Call call, String query)
            throws WebhookCallException, InterruptedException {
        if (service.isEmpty()) {
            return client.post(call.review(), query, call.timeout());
        }
        try {
            return switch (connections.services().backend(service.get())) {
                case ServiceBackend.Network(InetSocketAddress address) ->
                        client.at(address).post(call.review(), query, call.timeout());
                case ServiceBackend.LocalProgram program ->
                        client.at(program, service.get(), connections)
                                .post(call.review(), query, call.timeout());
                case ServiceBackend.SimulatedPod pod -> simulated(pod, call);
            };
        } catch (IOException | IllegalArgumentException unreachable) {
            throw client.failure(query, unreachable);
        }
    }

    /// A `ConversionReview` has no warnings, so its caller does not read them.
    private static ObjectNode simulated(ServiceBackend.SimulatedPod pod, SimulatedWebhook.Call call)
            throws IOException, InterruptedException {
        ObjectNode answer = pod.webhook().answer(call);
        if (call.phase() == SimulatedWebhook.Phase.CONVERSION) {
            answer.at("/response/warnings").forEach(each -> ConversionWarnings.add(each.asText()));
        }
        return answer;
    }
}
