package io.leme.bench.rig;

import static io.leme.bench.rig.StoryApplication.awaitKubelets;
import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.leme.bench.ShortLivedJvm;
import io.leme.fixtures.Promised;
import io.leme.fixtures.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Destroys the machine that runs the controllers, and then replaces the CAs whose keys it had, as
/// `docs/gateway/workers.md` says.
@Tag("cluster")
class ControlPlaneLossTest {
    private static final Path MANUAL = SourceTree.path("docs/gateway/workers.md");
    private static final String CONTAINERS =
            "get pods -A -o jsonpath={..containerStatuses[*].containerID}";
    private static final String READY_SINCE =
            "get nodes -o jsonpath={..conditions[?(@.type==\"Ready\")].lastTransitionTime}";
    private static final String OLD_TOKENS =
            "find /var/lib/kubelet/pods -type f -name token ! -newer /etc/kubernetes/new-ca.crt";
    private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";

    /// By then a holder has marked the nodes that it has not heard from.
    private static final Duration AFTER_GRACE_PERIOD = Duration.ofSeconds(60);

    @AutoClose private Rig rig;

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void podsNoticeNeitherTheLossNorTheNewAuthorities(@TempDir Path directory) throws Exception {
        assumeTrue(Boolean.getBoolean("leme.rig.loss"), "needs -Dleme.rig.loss=true");
        RigControlPlane.Kind kind = RigControlPlane.Kind.REPLICATED;
        RigPrerequisites.require(kind);
        rig =
                Rig.start(
                        new RigSettings(
                                kind,
                                Optional.empty(),
                                List.of(),
                                ShortLivedJvm.options(),
                                directory));
        StoryApplication.deploy(rig);
        for (Machine worker : rig.workers) {
            awaitKubelets(() ->
                    rig.control.run(
                            StoryApplication.CURL, worker.address() + StoryApplication.NODE_PORT));
        }
        Machine lost = holder();
        String readySince = rig.kubectl(READY_SINCE);

        step("loss", 4, () -> destroy(lost));
        assertThat(rig.kubectl(READY_SINCE)).isNotEmpty().isEqualTo(readySince);

        step("new CAs", 6, () -> replaceAuthorities(lost));
    }

    /// No request fails and no container restarts, up to the end of a scale-up after the change.
    private void step(String name, int pods, ThrowingCallable change) throws Exception {
        String[] containers = rig.kubectl(CONTAINERS).split(" ");
        List<String> answers =
                StoryApplication.answersDuring(
                        rig,
                        () -> {
                            change.call();
                            rig.kubectl("scale deployment/web --replicas " + pods);
                            rig.await("rollout status deployment/web");
                            for (Machine worker : rig.workers) {
                                String many =
                                        worker.address() + StoryApplication.NODE_PORT + "/?[1-30]";
                                awaitKubelets(() ->
                                        assertThat(
                                                        rig.control
                                                                .run(StoryApplication.CURL, many)
                                                                .lines()
                                                                .distinct())
                                                .hasSize(pods));
                            }
                        });
        assertThat(rig.kubectl(CONTAINERS).split(" ")).contains(containers);
        System.out.printf("%s: %d requests answered%n", name, answers.size());
    }

    private void destroy(Machine machine) throws Exception {
        // Without its link, the machine can't close its connections.
        machine.run("ip link set eth0 down");
        Instant lost = Instant.now();
        machine.close();
        assertEventually(
                Promised.FAILOVER.plus(Promised.CONTROLLER_TAKEOVER),
                () -> assertThat(holder()).isNotEqualTo(machine));
        Instant acquired = Instant.parse(lease("acquireTime"));
        System.out.println("takeover after " + Duration.between(lost, acquired));
        awaitKubelets(() ->
                assertThat(Instant.parse(lease("renewTime")))
                        .isAfter(acquired.plus(AFTER_GRACE_PERIOD)));
        assertThat(rig.kubectl("get endpointslice kubernetes")).doesNotContain(machine.address());
    }

    private void replaceAuthorities(Machine lost) throws Exception {
        Machine survivor = holder();
        String oldToken = inClient("cat token");
        inClient("cp ca.crt /tmp/old-ca.crt");
        rig.controlPlane.leme(survivor, "member remove " + lost.name());
        rig.controlPlane.leme(survivor, "ca replace");
        rig.controlPlane.copyKubeconfig(survivor);
        String manual = Files.readString(MANUAL);
        String script =
                manual.substring(
                        manual.indexOf("cd /etc/kubernetes"),
                        manual.indexOf("systemctl restart kubelet"));
        for (Machine worker : rig.workers) {
            worker.run(
                    "cp",
                    rig.controlPlane.dataDirectory(survivor) + "/pki/ca.crt",
                    "/etc/kubernetes/new-ca.crt");
            worker.run("sh -ec", script);
            rig.restartKubelet(worker);
            awaitKubelets(() -> worker.run("ls /var/lib/kubelet/pki/kubelet-client-current.pem"));
            awaitKubelets(() -> assertThat(worker.run("sh -c", OLD_TOKENS)).isEmpty());
            rig.await("wait --for condition=Ready pods --all");
        }
        rig.controlPlane.leme(survivor, "ca finish --yes");

        // A program that has read its CA file only once.
        String call =
                StoryApplication.CURL
                        + "--cacert /tmp/old-ca.crt https://kubernetes.default.svc/api"
                        + " --oauth2-bearer ";
        awaitKubelets(() ->
                assertThatThrownBy(() -> inClient(call + oldToken))
                        .hasMessageContaining("error: 401"));
        assertThat(inClient(call + "$(cat token)")).contains("APIVersions");
    }

    private String inClient(String script) throws Exception {
        return rig.kubectl("exec client -- sh -c", "cd " + ACCOUNT + "; " + script);
    }

    private Machine holder() throws Exception {
        String identity = lease("holderIdentity");
        return rig.replicas.stream()
                .filter(each -> identity.startsWith(each.address() + "_"))
                .findFirst()
                .orElseThrow();
    }

    private String lease(String field) throws Exception {
        return rig.kubectl(
                "-n kube-system get lease leme-controllers -o", "jsonpath={.spec." + field + "}");
    }
}
