package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RuleSink;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.TreeMap;

/// The webhooks of all configurations of one kind, in the order of their names.
///
/// Thread-safe: one thread writes, all requests read.
final class WebhookConfigurations implements RuleSink {
    private final WebhookContext context;
    private final TreeMap<String, List<AdmissionWebhook>> byConfiguration = new TreeMap<>();
    private volatile List<AdmissionWebhook> all = List.of();

    WebhookConfigurations(WebhookContext context) {
        this.context = context;
    }

    @Override
    public synchronized void put(String name, ObjectNode configuration) {
        byConfiguration.put(
                name,
                configuration
                        .path("webhooks")
                        .valueStream()
                        .map(each ->
                                AdmissionWebhook.of(
                                        name, each, context.connections(), context.language()))
                        .toList());
        publish();
    }

    @Override
    public synchronized void remove(String name) {
        byConfiguration.remove(name);
        publish();
    }

    private void publish() {
        all = byConfiguration.values().stream().flatMap(List::stream).toList();
    }

    /// The webhooks that may be about a request. None are asked about the rules of admission, so
    /// that nobody can lock everyone out, nor about the gateway's own objects, without which it
    /// would not start.
    List<AdmissionWebhook> of(AdmissionRequest request) {
        List<AdmissionWebhook> webhooks = all;
        boolean exempt =
                webhooks.isEmpty()
                        || request.isOfPolicy()
                        || request.isOfWebhookConfiguration()
                        || request.requester().equals(User.GATEWAY);
        return exempt ? List.of() : webhooks;
    }
}
