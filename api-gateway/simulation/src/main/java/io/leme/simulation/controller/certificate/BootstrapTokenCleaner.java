package io.leme.simulation.controller.certificate;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.NamespacedName;
import io.leme.simulation.informer.Controller;
import io.leme.simulation.informer.ControllerContext;
import io.leme.simulation.informer.Informer;
import java.time.Duration;

/// Deletes bootstrap tokens when they expire.
final class BootstrapTokenCleaner {
    private final ControllerContext context;
    private final Informer secrets;
    private final ApiClient client;
    private final Controller controller;

    private BootstrapTokenCleaner(ControllerContext context) {
        this.context = context;
        this.secrets = context.informer(ApiKind.SECRET);
        this.client = context.clientOf("token-cleaner");
        this.controller = context.controller("token-cleaner", 1, this::sync);
    }

    static void register(ControllerContext context) {
        var self = new BootstrapTokenCleaner(context);
        self.controller.watch(
                self.secrets, change -> BootstrapToken.of(change.object()).isPresent());
    }

    private void sync(NamespacedName key) {
        secrets.get(key)
                .flatMap(BootstrapToken::of)
                .ifPresent(token ->
                        token.expiry()
                                .ifPresent(expiry -> {
                                    Duration left =
                                            Duration.between(
                                                    context.clock().wallTimers().instant(), expiry);
                                    if (left.isPositive()) {
                                        controller.enqueueAfterWallTime(key, left);
                                    } else {
                                        client.delete(token.secret());
                                    }
                                }));
    }
}
