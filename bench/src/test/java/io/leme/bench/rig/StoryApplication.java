package io.leme.bench.rig;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.leme.fixtures.Eventually;
import io.leme.testbed.cluster.ServerProcess;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// The web servers and the pod `client` of `story.yaml`.
final class StoryApplication {
    /// Allows several minutes, because a kubelet syncs a pod once a minute and backs off after a
    /// failure.
    private static final Duration KUBELET_BOUND = Duration.ofMinutes(4);

    static final String CURL = "curl -fsS --max-time 60 ";
    static final String NODE_PORT = ":30080";

    private StoryApplication() {}

    static void awaitKubelets(Eventually.Assertion assertion) {
        Eventually.assertEventually(KUBELET_BOUND, assertion);
    }

    static void deploy(Rig rig) throws Exception {
        rig.control.write("/tmp/story.yaml", RigDirectory.resource("story.yaml"));
        rig.kubectl("apply -f /tmp/story.yaml");
        rig.await("rollout status deployment/web");
        rig.await("wait --for condition=Ready pod/client");
    }

    /// Calls both node ports in turn while `change` runs, and requires that no request fails.
    static List<String> answersDuring(Rig rig, ThrowingCallable change) throws Exception {
        ServerProcess client =
                rig.control.start(
                        "client",
                        Machine.words(
                                "sh -c",
                                "for _ in $(seq 3000); do rm /tmp/stop 2>/dev/null && exit; "
                                        + CURL
                                        + "$0 $1; sleep 0.2; done; echo gave up",
                                rig.workers.getFirst().address() + NODE_PORT,
                                rig.workers.getLast().address() + NODE_PORT));
        eventually(KUBELET_BOUND, () -> !client.logTail().isEmpty());
        try {
            assertThatCode(change).doesNotThrowAnyException();
        } finally {
            rig.control.write("/tmp/stop", "");
            client.process().waitFor();
        }
        List<String> answers = Files.readAllLines(client.log());
        assertThat(answers).allMatch(answer -> answer.startsWith("web-"));
        return answers;
    }
}
