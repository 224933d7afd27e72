package io.leme.launcher.process.cluster;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.launcher.process.Kubectl;
import io.leme.launcher.process.LinkedRelease;
import io.leme.launcher.terminal.TestTerminal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An app is deployed, broken by a second change, found in the history, and brought back, with the
/// real `kubectl` and the script `leme` as its plugin. The commands that only read run in this JVM.
@Tag("process")
class HistoryStoryTest {
    private static final String IMAGE = "spec.template.spec.containers[web].image: ";

    /// Without it the old pods would go on serving.
    private static final String RECREATE =
            "{\"spec\":{\"strategy\":{\"type\":\"Recreate\",\"rollingUpdate\":null}}}";

    @TempDir Path release;

    @Test
    void aBrokenDeploymentIsFoundAndUndone(@TempDir Path folder) throws Exception {
        Programs.require("kubectl");
        LinkedRelease.make(release);
        try (var cluster = UpWithNodes.start(folder)) {
            var leme = new TestTerminal(folder).with("KUBECONFIG", folder.resolve("kubeconfig"));
            cluster.kubectl("create deployment web --image=web:1 --replicas=2");
            cluster.kubectl("patch deployment web --type=merge -p " + RECREATE);
            cluster.kubectl("rollout status deployment/web");
            cluster.kubectl("set image deployment/web web=Web:2");
            assertEventually(() ->
                    assertThat(cluster.kubectl("get pods"))
                            .contains("InvalidImageName")
                            .doesNotContain("Running"));

            assertEventually(
                    () -> assertThat(cluster.kubectl("get deployment web")).contains(" 0/2 "));

            Matcher change =
                    Pattern.compile(
                                    "(\\d+)\\.0  Modified  deployment.apps/web  by \\S+"
                                            + " \\(kubectl patch\\)\n +"
                                            + Pattern.quote(IMAGE + "web:1 -> Web:2"))
                            .matcher(leme.output("log deploy/web"));
            assertThat(change.find()).isTrue();
            long before = Long.parseLong(change.group(1)) - 1;

            assertThat(leme.output("get pods --at " + before))
                    .matches("NAME +READY +STATUS .*\n(web-\\S+ +1/1 +Running .*\n){2}");
            assertThat(leme.output("diff deploy --from " + before))
                    .contains(IMAGE + "web:1 -> Web:2", "status.availableReplicas: 2 -> <none>");
            assertThat(plugin(cluster, "undo deploy/web --yes"))
                    .contains(IMAGE + "Web:2 -> web:1")
                    .endsWith("deployment.apps/web reverted\n");

            cluster.kubectl("rollout status deployment/web");
            assertThat(cluster.kubectl("get deployment web --no-headers"))
                    .matches("web +2/2 +2 +2 .*\n");
            assertThat(cluster.complaints()).isEmpty();
        }
    }

    private String plugin(UpWithNodes cluster, String line) throws Exception {
        Kubectl.Result result =
                cluster.client("kubectl")
                        .run(
                                List.of(("leme " + line).split(" ")),
                                Map.of(
                                        "PATH",
                                        release.resolve("bin") + ":" + System.getenv("PATH")));
        assertThat(result.code()).as("kubectl leme %s: %s", line, result.output()).isZero();
        return result.output();
    }
}
