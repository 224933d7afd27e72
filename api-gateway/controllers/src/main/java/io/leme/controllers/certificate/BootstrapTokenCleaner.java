package io.leme.controllers.certificate;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.owner.ExpiredObjects;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Duration;

/// Deletes bootstrap tokens when they expire.
public final class BootstrapTokenCleaner extends ObjectController {
    /// The time of day is read again this often, because it may have been behind.
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    private BootstrapTokenCleaner(ControllerContext context) {
        super(context, ApiKind.SECRET, 2, "token-cleaner");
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
                .map(expiry -> Duration.between(context.wallTime(), expiry))
                .map(left -> left.compareTo(LONGEST_WAIT) < 0 ? left : LONGEST_WAIT)
                .filter(wait -> controller.elapsedOrRequeue(secret.key(), wait))
                .ifPresent(_ -> ExpiredObjects.delete(client, secret));
    }
}
