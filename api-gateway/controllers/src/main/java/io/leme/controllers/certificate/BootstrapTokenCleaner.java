package io.leme.controllers.certificate;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;

/// Deletes bootstrap tokens when they expire.
public final class BootstrapTokenCleaner extends ObjectController {
    private BootstrapTokenCleaner(ControllerContext context) {
        super(context, ApiKind.SECRET, 1, "token-cleaner");
    }

    public static void register(ControllerContext context) {
        var self = new BootstrapTokenCleaner(context);
        self.controller.watch(
                self.objects, change -> BootstrapToken.of(change.object()).isPresent());
    }

    @Override
    protected void sync(KubeObject secret) {
        BootstrapToken.of(secret)
                .flatMap(BootstrapToken::expiry)
                .ifPresent(expiry -> {
                    Duration left = Duration.between(context.wallTime(), expiry);
                    if (left.isPositive()) {
                        controller.enqueueAfterWallTime(secret.key(), left);
                    } else {
                        client.delete(secret);
                    }
                });
    }
}
