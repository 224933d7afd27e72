package io.leme.launcher.process.badday;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Promised;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.status.ApiException;
import io.leme.testbed.cluster.ServerPorts;

/// The steps by which a webhook goes down and recovers. It refuses one kind of request in the
/// story, but only those of the control plane.
record WebhookSteps(StoryObjects objects, StepChoice choice) {
    /// Reserved, so that nothing listens on it.
    private static final int CLOSED_PORT = ServerPorts.next();

    /// The webhook refuses anyone's deletion of this, which shows that it is in force.
    private static final String PROBE = "probe";

    void offer(RoundKind round) {
        if (round == RoundKind.RECOVERY) {
            choice.offer(
                    1000,
                    "recover",
                    objects.of(StoryObjects.WEBHOOK),
                    webhook -> {
                        objects.api.delete(webhook);
                        eventually(Promised.RULE_CHANGE, () -> !isInForce());
                    });
        } else if (objects.of(StoryObjects.WEBHOOK).findAny().isEmpty()) {
            choice.offer(10, "a webhook fails", this::fail);
        }
    }

    private void fail() {
        String[] rule =
                choice.pick(
                                "on",
                                "CREATE pods",
                                "DELETE pods",
                                "UPDATE pods",
                                "UPDATE nodes",
                                "CREATE persistentvolumeclaims",
                                "DELETE persistentvolumeclaims",
                                "DELETE configmaps,secrets,replicasets",
                                "UPDATE configmaps,secrets")
                        .split(" ", -1);
        objects.api.createIfAbsent(
                ApiKind.SERVICE_ACCOUNT,
                ApiKind.SERVICE_ACCOUNT.newObject(objects.namespace, PROBE));
        objects.createClusterScoped(
                StoryObjects.WEBHOOK,
                objects.namespace + "-guard",
                """
                webhooks:
                - name: guard.example.com
                  admissionReviewVersions: [v1]
                  sideEffects: None
                  clientConfig: {url: 'https://127.0.0.1:%d/'}
                  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %s}}
                  rules:
                  - {operations: [%s], apiGroups: ['*'], apiVersions: [v1], resources: [%s]}
                  - operations: [DELETE]
                    apiGroups: ['']
                    apiVersions: [v1]
                    resources: [serviceaccounts]
                  matchConditions:
                  - name: control-plane
                    expression: request.dryRun || request.userInfo.username != '%s'
                  - name: own-nodes
                    expression: request.kind.kind != 'Node' || request.name.startsWith('%2$s-')
                """
                        .formatted(
                                CLOSED_PORT,
                                objects.namespace,
                                rule[0],
                                rule[1],
                                StoryCluster.USER));
        eventually(Promised.RULE_CHANGE, this::isInForce);
    }

    private boolean isInForce() {
        try {
            objects.api.send(
                    new ApiRequest.Delete(
                            ApiKind.SERVICE_ACCOUNT,
                            new NamespacedName(objects.namespace, PROBE),
                            ApiDeleteOptions.DEFAULT.withDryRun()));
            return false;
        } catch (ApiException refusal) {
            assertThat(refusal).hasMessageContaining("guard.example.com");
            return true;
        }
    }
}
