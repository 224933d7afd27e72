package io.leme.gateway.webhook;

import io.leme.common.tls.Identity;
import java.util.Optional;
import java.util.function.Supplier;

/// The credentials of a kubeconfig's user.
///
/// @param identity the client certificate, which may be rotated
public record WebhookUser(
        Supplier<Optional<Identity>> identity, WebhookClient.AuthorizationHeader authorization) {
    public static final WebhookUser ANONYMOUS = new WebhookUser(Optional::empty, () -> "");
}
