package io.leme.launcher.process.cluster;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.launcher.process.Kubectl;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A release of `helm` on `leme up --nodes 3`, from its installation to its removal.
@Tag("process")
class HelmTest {
    private static final String PODS =
            "get pods -l app=db -o jsonpath={..spec.containers[0].image}:{..ready}";

    @Test
    void eachCommandThatWaitsEndsByItself(@TempDir Path folder) throws Exception {
        Programs.require("kubectl", "helm");
        try (var cluster = UpWithNodes.start(folder)) {
            Kubectl helm = cluster.client("helm");

            succeeds(helm, "install shop {chart} --wait");
            assertThat(cluster.kubectl("get jobs -o jsonpath={..succeeded}")).isEqualTo("1 1");
            assertThat(cluster.kubectl(PODS)).isEqualTo("db:1 db:1:true true");
            assertThat(succeeds(helm, "test shop")).containsPattern("Phase: +Succeeded");

            succeeds(helm, "upgrade shop {chart} --wait --set=image=db:2,testExitCode=1");
            assertThat(cluster.kubectl(PODS)).isEqualTo("db:2 db:2:true true");
            assertThat(helm.run("test shop").output()).containsPattern("Phase: +Failed");

            succeeds(helm, "rollback shop 1 --wait");
            assertThat(cluster.kubectl(PODS)).isEqualTo("db:1 db:1:true true");

            succeeds(helm, "uninstall shop --wait");
            assertEventually(() -> assertThat(cluster.kubectl(PODS)).isEqualTo(":"));
            assertThat(cluster.complaints()).isEmpty();
        }
    }

    private static String succeeds(Kubectl helm, String command) throws Exception {
        String chart = UpWithNodes.resource("chart").toString();
        List<String> words =
                Stream.of(command.split(" ")).map(word -> word.replace("{chart}", chart)).toList();
        Kubectl.Result result = helm.run(words, Map.of());
        assertThat(result.code()).as("helm %s: %s", command, result.output()).isZero();
        return result.output();
    }
}
