package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.config.JoinCredentials;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.pki.DetachedJws;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/// A bootstrap token, as `kubeadm token create` stores it in a Secret.
record BootstrapToken(KubeObject secret) {
    static final String NAMESPACE = "kube-system";

    static final String GROUP = "system:bootstrappers:kubeadm:default-node-token";
    private static final String TYPE = "bootstrap.kubernetes.io/token";
    private static final Pattern ID = Pattern.compile("[a-z0-9]{6}");

    /// Empty for any other Secret.
    static Optional<BootstrapToken> of(KubeObject secret) {
        return secret.namespace().equals(NAMESPACE)
                        && secret.tree().path("type").asText().equals(TYPE)
                ? Optional.of(new BootstrapToken(secret))
                : Optional.empty();
    }

    /// The Secret of a token with which `kubeadm join` works.
    static ObjectNode newSecret(JoinCredentials join) {
        ObjectNode secret =
                ApiKind.SECRET.newObject(NAMESPACE, "bootstrap-token-" + join.tokenId());
        secret.put("type", TYPE)
                .putObject("stringData")
                .put("description", "Printed by 'leme up --workers'.")
                .put("token-id", join.tokenId())
                .put("token-secret", join.tokenSecret())
                .put("expiration", KubernetesTime.seconds(join.expiry()))
                .put("usage-bootstrap-authentication", "true")
                .put("usage-bootstrap-signing", "true")
                .put("auth-extra-groups", GROUP);
        return secret;
    }

    String id() {
        return value("token-id");
    }

    /// Empty if the token never expires. One whose time can't be read has expired.
    Optional<Instant> expiry() {
        String text = value("expiration");
        return text.isEmpty()
                ? Optional.empty()
                : Optional.of(KubernetesTime.parse(text).orElse(Instant.EPOCH));
    }

    boolean maySign(Instant now) {
        return ID.matcher(id()).matches()
                && secret.name().equals("bootstrap-token-" + id())
                && !value("token-secret").isEmpty()
                && value("usage-bootstrap-signing").equals("true")
                && expiry().map(now::isBefore).orElse(true);
    }

    String sign(String content) {
        return DetachedJws.sign(content, id(), value("token-secret"));
    }

    private String value(String key) {
        return Base64Text.decode(secret.tree().path("data").path(key));
    }
}
