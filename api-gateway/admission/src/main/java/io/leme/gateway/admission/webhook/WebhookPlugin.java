package io.leme.gateway.admission.webhook;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.RuleSink;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.User;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A plugin that holds the webhooks of all configurations of one kind, in the order of their names.
/// Those from files come first.
///
/// Thread-safe: few threads write, all requests read.
public abstract sealed class WebhookPlugin implements AdmissionPlugin, RuleSink
        permits MutatingWebhooks, ValidatingWebhooks {
    final WebhookContext context;
    private final TreeMap<String, List<AdmissionWebhook>> byConfiguration = new TreeMap<>();
    private volatile List<AdmissionWebhook> ofFiles = List.of();
    private volatile List<AdmissionWebhook> all = List.of();

    WebhookPlugin(WebhookContext context) {
        this.context = context;
    }

    @Override
    public synchronized void put(String name, ObjectNode configuration) {
        byConfiguration.put(name, webhooks(name, configuration).toList());
        publish();
    }

    @Override
    public synchronized void remove(String name) {
        byConfiguration.remove(name);
        publish();
    }

    /// Replaces the configurations that come from files.
    ///
    /// @param manifests in the order of their names
    public synchronized void setStatic(List<ObjectNode> manifests) {
        ofFiles =
                manifests.stream()
                        .flatMap(each -> webhooks(ObjectMeta.of(each).name(), each))
                        .toList();
        publish();
    }

    @Override
    public boolean handlesConnect() {
        return true;
    }

    private Stream<AdmissionWebhook> webhooks(String name, ObjectNode configuration) {
        return configuration
                .path("webhooks")
                .valueStream()
                .map(each ->
                        AdmissionWebhook.of(name, each, context.connections(), context.language()));
    }

    private void publish() {
        all =
                Stream.concat(
                                ofFiles.stream(),
                                byConfiguration.values().stream().flatMap(List::stream))
                        .toList();
    }

    /// The webhooks that may be about a request. Only those from files are asked about the rules of
    /// admission, so that nobody can lock everyone out. None is asked about the gateway's own
    /// objects, without which it would not start.
    List<AdmissionWebhook> webhooksFor(AdmissionRequest request) {
        List<AdmissionWebhook> webhooks = all;
        if (webhooks.isEmpty() || request.requester().equals(User.GATEWAY)) {
            return List.of();
        }
        return request.isOfPolicy() || request.isOfWebhookConfiguration() ? ofFiles : webhooks;
    }
}
