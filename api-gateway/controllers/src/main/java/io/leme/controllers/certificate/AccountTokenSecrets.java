package io.leme.controllers.certificate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.JsonWebToken;
import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.controllers.owner.ExpiredObjects;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// Fills Secrets of the type `kubernetes.io/service-account-token`, and deletes those whose service
/// account does not exist.
///
/// A token comes from a TokenRequest that is bound to the Secret, because a client of the API has
/// no signing key. Unlike the token that Kubernetes writes, it has an audience and an expiry time.
/// It is replaced when the signing key is, and when a clock that was ahead has dated it in the
/// future.
///
/// @param signingKeyId empty while it is unknown
public record AccountTokenSecrets(
        Informer secrets,
        Informer configMaps,
        ApiClient client,
        InstantSource clock,
        AtomicReference<String> signingKeyId) {
    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";
    private static final String BOUND_UID = "/kubernetes.io/secret/uid";
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);
    private static final Duration LIFETIME = Duration.ofDays(100 * 365);

    /// Token Secrets by their namespace.
    private static final ObjectIndex TOKENS =
            ObjectIndex.where(AccountTokenSecrets::isToken, KubeObject::namespace);

    public static void register(ControllerContext context, Optional<Path> tokenKeys) {
        var self =
                new AccountTokenSecrets(
                        context.informer(ApiKind.SECRET),
                        context.informer(ApiKind.CONFIG_MAP),
                        context.client(
                                User.authenticated(
                                        "system:kube-controller-manager", "", List.of())),
                        context.clock(),
                        new AtomicReference<>(""));
        Controller controller = context.controller("serviceaccount-token", 2, self::sync);
        Runnable enqueueAll =
                () ->
                        controller.enqueueAll(
                                Informer.ignoringUnreadable(self.secrets::all).stream()
                                        .filter(AccountTokenSecrets::isToken)
                                        .toList());
        context.onStop(context.clock().onStep(enqueueAll));
        tokenKeys.ifPresent(file ->
                CertificateFileWatch.register(
                        context,
                        "token-keys",
                        file,
                        keys -> {
                            self.signingKeyId.set(JsonWebKeys.id(keys.getFirst().getPublicKey()));
                            enqueueAll.run();
                        }));
        Consumer<String> enqueueNamespace =
                namespace -> controller.enqueueAll(self.secrets.indexed(TOKENS, namespace));
        controller.watch(self.secrets, change -> isToken(change.object()));
        context.listen(
                context.informer(ApiKind.SERVICE_ACCOUNT),
                change -> {
                    if (change instanceof InformerEvent.Deleted(KubeObject account)) {
                        enqueueNamespace.accept(account.namespace());
                    }
                });
        context.listen(
                self.configMaps,
                change -> {
                    if (change.object().name().equals(ClusterInfoPublisher.ROOT_CA)) {
                        enqueueNamespace.accept(change.object().namespace());
                    }
                });
    }

    private static boolean isToken(KubeObject secret) {
        return secret.tree().path("type").asText().equals("kubernetes.io/service-account-token");
    }

    private void sync(NamespacedName key) {
        secrets.get(key)
                .filter(secret -> isToken(secret) && !secret.isTerminating())
                .ifPresent(secret ->
                        account(secret)
                                .ifPresentOrElse(
                                        account -> fill(secret, account),
                                        () -> ExpiredObjects.delete(client, secret)));
    }

    /// Asks the server, because the account is often created just before its Secret.
    private Optional<KubeObject> account(KubeObject secret) {
        return secret.annotation(ACCOUNT_NAME)
                .flatMap(name ->
                        client.find(
                                ApiKind.SERVICE_ACCOUNT,
                                new NamespacedName(secret.namespace(), name)))
                .filter(account ->
                        secret.annotation(ACCOUNT_UID)
                                .filter(uid -> !uid.isEmpty())
                                .orElse(account.uid())
                                .equals(account.uid()));
    }

    private void fill(KubeObject secret, KubeObject account) {
        client.update(
                secret,
                changed -> {
                    changed.withObject("/metadata/annotations").put(ACCOUNT_UID, account.uid());
                    ObjectNode data = changed.withObjectProperty("data");
                    data.put("namespace", Base64Text.encode(secret.namespace()));
                    ClusterInfoPublisher.rootCa(configMaps, secret.namespace())
                            .ifPresent(ca -> data.put("ca.crt", Base64Text.encode(ca)));
                    String token = Base64Text.decode(data.path("token"));
                    if (token.isEmpty() || isUnusable(token, secret)) {
                        data.put("token", Base64Text.encode(requestToken(secret, account)));
                    }
                });
    }

    /// False for a token that is not bound to the Secret, because somebody else has put it there.
    private boolean isUnusable(String token, KubeObject secret) {
        String current = signingKeyId.get();
        long latestStart = clock.instant().plus(MAX_CLOCK_SKEW).getEpochSecond();
        return JsonWebToken.parse(token)
                .filter(each -> each.payload().at(BOUND_UID).asText().equals(secret.uid()))
                .filter(each ->
                        (!current.isEmpty() && !each.keyId().equals(current))
                                || each.payload().path("nbf").asLong() > latestStart)
                .isPresent();
    }

    private String requestToken(KubeObject secret, KubeObject account) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.putObject("spec")
                .put("expirationSeconds", LIFETIME.toSeconds())
                .putObject("boundObjectRef")
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("name", secret.name())
                .put("uid", secret.uid());
        String token =
                client.send(
                                new ApiRequest.Post(
                                        ApiKind.SERVICE_ACCOUNT, account.key(), "token", request))
                        .at("/status/token")
                        .asText();
        if (isUnusable(token, secret)) {
            throw ApiErrors.serviceUnavailable("the signing key is being replaced");
        }
        return token;
    }
}
