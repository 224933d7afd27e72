package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeletRefusalTest extends SimulatedNodeFixture {
    private static final String RUNNING = "Running Ready app=running";
    private static final String MISCONFIGURED = "Pending app=CreateContainerConfigError";

    private static String app(String fields) {
        return "containers: [{name: app, image: a, " + fields + "}]";
    }

    private static String sysctl(String name) {
        return "securityContext: {sysctls: [{name: " + name + ", value: '1'}]}";
    }

    private String waitingMessage(String pod) {
        return status(pod, "/containerStatuses/0/state/waiting/message");
    }

    private void setImage(String pod, String image) {
        patch(ApiKind.POD, pod, "spec: {containers: [{name: app, image: '" + image + "'}]}");
    }

    @Test
    void aContainerWaitsUntilTheNameOfItsImageIsCorrected() {
        pod("p", "", "containers: [{name: app, image: 'web:'}]");

        assertThat(summary("p")).isEqualTo("Pending app=InvalidImageName");
        assertThat(events("p"))
                .containsExactlyInAnyOrder(
                        "InspectFailed: Failed to apply default image tag \"web:\":"
                                + " couldn't parse image name \"web:\": invalid reference format",
                        "Failed: Error: InvalidImageName");

        setImage("p", "web:1");
        assertThat(summary("p")).isEqualTo(RUNNING);
        setImage("p", "web:");
        assertThat(summary("p")).isEqualTo("Running app=InvalidImageName");
    }

    @Test
    void theImagesOfInitContainersAndOfMountedVolumesAreChecked() {
        String volume = "volumes: [{name: v, image: {reference: 'data:'}}]";
        pod("init", "", "initContainers: [{name: first, image: A}]");
        pod("mounted", "", volume + ", " + app("volumeMounts: [{name: v, mountPath: /v}]"));
        pod("unused", "", volume);

        assertThat(summary("init")).isEqualTo("Pending first=InvalidImageName app=PodInitializing");
        assertThat(summary("mounted")).isEqualTo("Pending app=InvalidImageName");
        assertThat(summary("unused")).isEqualTo(RUNNING);
    }

    @Test
    void anImageThatIsNeverPulledIsOnTheNodeUnlessItsStageSaysOtherwise() {
        pod("loaded", "", app("imagePullPolicy: Never"));
        pod("late", "pulled: 5s", app("imagePullPolicy: Never"));

        assertThat(summary("loaded")).isEqualTo(RUNNING);
        assertChange("late", "Pending app=ErrImageNeverPull", 5000, RUNNING);
    }

    @Test
    void anEphemeralContainerWaitsForItsTarget() {
        pod("p", "pulled: 5s", "");
        admin.patch(
                get(ApiKind.POD, "p"),
                "ephemeralcontainers",
                yaml(
                        "spec: {ephemeralContainers: [{name: e, image: pause,"
                                + " targetContainerName: app}]}"));

        assertChange(
                "p",
                "Pending app=ContainerCreating e=CreateContainerConfigError",
                5000,
                RUNNING + " e=running");
    }

    @Test
    void theUserZeroBreaksTheNonRootPolicy() {
        String root = "securityContext: {runAsNonRoot: true, runAsUser: 0}";
        pod("root", "", root);
        pod("other", "", root + ", " + app("securityContext: {runAsUser: 1}"));
        pod("exempt", "", root + ", " + app("securityContext: {runAsNonRoot: false}"));
        pod("of-image", "", "securityContext: {runAsNonRoot: true}");

        assertThat(summary("root")).isEqualTo(MISCONFIGURED);
        assertThat(waitingMessage("root"))
                .startsWith("container's runAsUser breaks non-root policy (pod: \"root_default(");
        assertThat(Stream.of("other", "exempt", "of-image").map(this::summary))
                .containsOnly(RUNNING);
    }

    @Test
    void anUnsafeSysctlNeedsAnAnnotationOfTheNode() {
        pod("safe", "", sysctl("net/ipv4/tcp_syncookies"));
        pod("unsafe", "", sysctl("net.core.somaxconn"));
        annotate(ApiKind.NODE, "node-1", "allowed-unsafe-sysctls: 'net.core.*, user.*, vm.*'");
        pod("allowed", "", sysctl("net.core.somaxconn"));
        pod("of-host", "", sysctl("user.max_user_namespaces"));
        pod("global", "", sysctl("vm.max_map_count"));

        assertThat(Stream.of("safe", "allowed").map(this::summary)).containsOnly(RUNNING);
        assertThat(summary("unsafe")).isEqualTo("Failed");
        assertThat(events("unsafe"))
                .containsExactly(
                        "SysctlForbidden: forbidden sysctl: \"net.core.somaxconn\" not"
                                + " allowlisted");
        assertThat(status("of-host", "/message")).endsWith("not allowed with host User enabled");
        assertThat(status("global", "/reason")).isEqualTo("SysctlForbidden");
        assertThat(events("node-1")).anyMatch(event -> event.contains("has \"vm.*\", which"));
    }

    @Test
    void aProbeOfAnUnknownPortNeitherPassesNorFails() {
        String ports = "ports: [{name: web, containerPort: 80}], ";
        pod("known", "", app(ports + "readinessProbe: {httpGet: {port: web}}"));
        pod("startup", "", app(ports + "startupProbe: {tcpSocket: {port: http}}"));
        pod("readiness", "", app(ports + "readinessProbe: {httpGet: {port: http}}"));
        pod("liveness", "live-for: 1s", app(ports + "livenessProbe: {httpGet: {port: http}}"));
        advanceSeconds(45);

        assertThat(Stream.of("known", "liveness").map(this::summary)).containsOnly(RUNNING);
        assertThat(Stream.of("startup", "readiness").map(this::summary))
                .containsOnly("Running app=running");
        assertThat(events("liveness"))
                .containsOnlyOnce(
                        "Unhealthy: Liveness probe errored and resulted in unknown"
                                + " state: port \"http\" not found");
    }

    @Test
    void aHookOfAnUnknownPortFails() {
        String postStart = app("lifecycle: {postStart: {httpGet: {port: http}}}");
        pod("start", "", postStart);
        pod("once", "", "restartPolicy: Never, " + postStart);
        pod("stop", "", app("lifecycle: {preStop: {httpGet: {port: http}}}"));
        assertThat(summary("stop")).isEqualTo(RUNNING);
        delete(ApiKind.POD, "stop");

        assertThat(summary("start")).isEqualTo("Running app=CrashLoopBackOff*1");
        assertThat(events("start")).contains("FailedPostStartHook: PostStartHook failed");
        assertThat(summary("once")).isEqualTo("Failed app=Error:143");
        assertThat(events("stop")).contains("FailedPreStopHook: PreStopHook failed");
    }

    private String subPathFailure(String pod, String expression) {
        String fields =
                """
                envFrom: [{prefix: C_, configMapRef: {name: c}}],
                env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}},
                  {name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}},
                  {name: TEAM, valueFrom: {fieldRef: {fieldPath: "metadata.labels['team']"}}},
                  {name: UP, valueFrom: {secretKeyRef: {name: s, key: up}}},
                  {name: NONE, valueFrom: {secretKeyRef: {name: s, key: x, optional: true}}},
                  {name: DIR, value: '$(C_ROOT)/$(POD)'}],
                volumeMounts: [{name: v, mountPath: /v, subPathExpr: '%s'}]
                """
                        .formatted(expression);
        pod(pod, "", "volumes: [{name: v, emptyDir: {}}], " + app(fields));
        return waitingMessage(pod);
    }

    @Test
    void aSubPathExpressionMustGiveAPathWithinTheVolume() {
        create(ApiKind.CONFIG_MAP, "{metadata: {name: c}, data: {ROOT: /data}}");
        create(ApiKind.SECRET, "{metadata: {name: s}, stringData: {up: ..}}");

        assertThat(subPathFailure("good", "$(POD)/$(IP)$(DIR)/$(KUBERNETES_SERVICE_HOST)/$$(X)"))
                .isEmpty();
        assertThat(summary("good")).isEqualTo(RUNNING);
        assertThat(subPathFailure("unset", "$(TEAM)/$(NONE)/$(HOME)"))
                .isEqualTo("missing value for HOME, NONE, TEAM");
        assertThat(subPathFailure("abs", "$(DIR)"))
                .isEqualTo("error SubPath `/data/abs` must not be an absolute path");
        assertThat(subPathFailure("up", "a/$(UP)"))
                .isEqualTo("unable to provision SubPath `a/..`: must not contain '..'");

        patch(ApiKind.SECRET, "s", "stringData: {up: down}");
        assertThat(summary("up")).isEqualTo(RUNNING);
    }

    @Test
    void theDownwardApiNeedsTheContainerThatItNames() {
        String reference = "resourceFieldRef: {containerName: %s, resource: limits.cpu}";
        String variable = app("env: [{name: A, valueFrom: {" + reference + "}}]");
        pod("own", "", variable.formatted("app"));
        pod("variable", "", variable.formatted("old"));
        pod(
                "volume",
                "",
                "volumes: [{name: v, downwardAPI: {items: [{path: a, %s}]}}], "
                                .formatted(reference.formatted("old"))
                        + app("volumeMounts: [{name: v, mountPath: /v}]"));

        assertThat(summary("own")).isEqualTo(RUNNING);
        assertThat(waitingMessage("variable")).isEqualTo("container old not found");
        assertThat(events("volume"))
                .containsExactly(
                        "FailedMount: MountVolume.SetUp failed for volume \"v\" :"
                                + " container old not found");
    }

    @Test
    void aBlockDeviceCannotBeMounted() {
        create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata: {name: c}
                spec: {volumeMode: Block, accessModes: [ReadWriteOnce],
                  resources: {requests: {storage: 1Gi}}}
                """);
        patchStatus(ApiKind.VOLUME_CLAIM, "c", "phase: Bound");
        String volume = "volumes: [{name: v, persistentVolumeClaim: {claimName: c}}], ";
        pod("device", "", volume + app("volumeDevices: [{name: v, devicePath: /dev/v}]"));
        pod("mount", "", volume + app("volumeMounts: [{name: v, mountPath: /v}]"));

        assertThat(summary("device")).isEqualTo(RUNNING);
        assertThat(events("mount"))
                .singleElement()
                .asString()
                .endsWith("volume v has volumeMode Block, but is specified in volumeMounts");
    }

    @Test
    void aPodWaitsForItsTrustBundles(@TempDir Path folder) throws IOException {
        String spec =
                "volumes: [{name: v, projected: {sources: [{clusterTrustBundle: {%s}}]}}], "
                        + app("volumeMounts: [{name: v, mountPath: /v}]");
        pod("named", "", spec.formatted("path: a, name: 'a.io:s:1'"));
        pod("selected", "", spec.formatted("path: a, signerName: a.io/s, labelSelector: {}"));
        pod("other", "", spec.formatted("path: a, signerName: a.io/t, labelSelector: {}"));
        pod("optional", "", spec.formatted("path: a, name: b, optional: true"));
        pod("ignoring", "ignore-missing: true", spec.formatted("path: a, name: b"));
        assertThat(Stream.of("named", "selected").map(this::summary))
                .containsOnly("Pending app=ContainerCreating");

        ObjectNode bundle = yaml("{metadata: {name: 'a.io:s:1'}, spec: {signerName: a.io/s}}");
        bundle.withObjectProperty("spec")
                .put(
                        "trustBundle",
                        Files.readString(
                                PkiDirectory.open(folder, clock, new SecureRandom())
                                        .authorityCertificate()));
        admin.create(
                new ApiKind(
                        "certificates.k8s.io", "v1", "ClusterTrustBundle", "clustertrustbundles"),
                bundle);
        advanceSeconds(2);

        assertThat(Stream.of("named", "selected", "optional", "ignoring").map(this::summary))
                .containsOnly(RUNNING);
        assertThat(events("other"))
                .singleElement()
                .asString()
                .endsWith("matched zero ClusterTrustBundles");
    }

    @Test
    void aFullyQualifiedHostnameHasAtMost64Characters() {
        String spec = "setHostnameAsFQDN: true, subdomain: s, hostname: " + "h".repeat(36);
        pod("longest", "", spec);
        pod("longer", "", spec + "h");

        assertThat(summary("longest")).isEqualTo(RUNNING);
        assertThat(summary("longer")).isEqualTo("Pending app=ContainerCreating");
        assertThat(events("longer"))
                .singleElement()
                .asString()
                .startsWith("FailedCreatePodSandBox: ")
                .endsWith("65 characters requested)");
    }
}
