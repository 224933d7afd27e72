/// Reads kubeconfig files: those of users ([ClientKubeconfig]), and those that describe webhooks
/// ([WebhookKubeconfig]). As in client-go, unknown fields are ignored, paths are relative to the
/// file, and rotated tokens and certificates are reloaded.
@NullMarked
package io.leme.gateway.kubeconfig;

import org.jspecify.annotations.NullMarked;
