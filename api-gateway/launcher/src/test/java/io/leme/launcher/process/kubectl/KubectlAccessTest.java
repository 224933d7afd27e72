package io.leme.launcher.process.kubectl;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Who may do what, by roles and bindings.
@Tag("process")
class KubectlAccessTest extends KubectlAndGateway {
    @Test
    void aServiceAccountMayDoWhatItsRoleSaysAndNothingElse() throws Exception {
        run("create namespace watched");
        run("-n watched create serviceaccount watcher");
        run("-n watched create role watcher --verb=get,list --resource=pods");
        run("-n watched create rolebinding w --role=watcher --serviceaccount=watched:watcher");
        String token = run("-n watched create token watcher").strip();
        String asWatcher =
                "--kubeconfig=/dev/null --insecure-skip-tls-verify -s %s --token=%s -n watched "
                        .formatted(url(), token);

        assertEventually(() -> run(asWatcher + "get pods"));

        assertThat(kubectl.run(asWatcher + "get secrets").output())
                .contains(
                        "User \"system:serviceaccount:watched:watcher\" cannot list resource"
                                + " \"secrets\" in API group \"\" in the namespace \"watched\"");
        assertThat(kubectl.run(asWatcher + "get pods -A").output())
                .contains("cannot list resource \"pods\" in API group \"\" at the cluster scope");
        assertThat(run(asWatcher + "auth can-i list pods")).isEqualTo("yes\n");
        assertThat(kubectl.run(asWatcher + "auth can-i delete pods").output()).startsWith("no");
        assertThat(run(asWatcher + "auth can-i --list"))
                .containsPattern("pods +\\[] +\\[] +\\[get list]")
                .doesNotContain("secrets");
    }

    @Test
    void whoActsAsAServiceAccountIsInItsGroups() throws Exception {
        assertThat(run("auth whoami --as=system:serviceaccount:default:other"))
                .contains("system:serviceaccounts:default");
    }

    @Test
    void everyClusterHasTheStandardRoles() throws Exception {
        run("create clusterrolebinding viewers --clusterrole=view --group=viewers");
        String asViewer = " --as=jane --as-group=viewers";

        assertEventually(() -> run("get deployments -A" + asViewer));
        assertThat(kubectl.run("get secrets" + asViewer).code()).isNotZero();
        assertEventually(() ->
                run("auth can-i create pods --subresource=binding --as=system:kube-scheduler"));
        assertEventually(() ->
                run(
                        "auth can-i update deployments.apps --subresource=status"
                                + " --as=system:serviceaccount:kube-system:deployment-controller"));
    }
}
