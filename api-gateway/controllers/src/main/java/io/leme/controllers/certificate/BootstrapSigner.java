package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.NamespacedName;
import java.time.InstantSource;
import java.util.function.Consumer;

/// Signs the kubeconfig in `kube-public/cluster-info` with each bootstrap token, so that a node
/// that has only a token can tell the real cluster from another.
public record BootstrapSigner(
        Informer configMaps, Informer secrets, ApiClient client, InstantSource wallClock) {
    private static final String SIGNATURE_PREFIX = "jws-kubeconfig-";

    public static void register(ControllerContext context) {
        var self =
                new BootstrapSigner(
                        context.informer(ApiKind.CONFIG_MAP),
                        context.informer(ApiKind.SECRET),
                        context.clientOf("bootstrap-signer"),
                        context.clock().wallClock());
        Controller controller = context.controller("bootstrap-signer", 1, self::sync);
        Consumer<InformerEvent> listener =
                change -> {
                    if (change.object().key().equals(ClusterInfoPublisher.KEY)
                            || BootstrapToken.of(change.object()).isPresent()) {
                        controller.enqueue(ClusterInfoPublisher.KEY);
                    }
                };
        context.listen(self.configMaps, listener);
        context.listen(self.secrets, listener);
        context.onStop(context.clock().onStep(() -> controller.enqueue(ClusterInfoPublisher.KEY)));
    }

    private void sync(NamespacedName key) {
        configMaps
                .get(key)
                .filter(info -> info.tree().path("data").has(ClusterInfoPublisher.KUBECONFIG))
                .ifPresent(info ->
                        client.update(info, changed -> sign(changed.withObjectProperty("data"))));
    }

    private void sign(ObjectNode data) {
        String content = data.path(ClusterInfoPublisher.KUBECONFIG).asText();
        data.properties().removeIf(entry -> entry.getKey().startsWith(SIGNATURE_PREFIX));
        Informer.ignoringUnreadable(() -> secrets.in(BootstrapToken.NAMESPACE)).stream()
                .flatMap(secret -> BootstrapToken.of(secret).stream())
                .filter(token -> token.maySign(wallClock.instant()))
                .forEach(token -> data.put(SIGNATURE_PREFIX + token.id(), token.sign(content)));
    }
}
