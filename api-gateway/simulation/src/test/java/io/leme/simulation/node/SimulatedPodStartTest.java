package io.leme.simulation.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.apiclient.ApiKind;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SimulatedPodStartTest extends SimulatedNodeFixture {
    private static final String CLAIM =
            "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}],"
                    + " containers: [{name: app, image: a, volumeMounts: [{name: v,"
                    + " mountPath: /v}]}]";

    @Test
    void aClaimIsMountedOnceItsBindingIsCompleteUnlessItIsLost() {
        create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata: {name: data, annotations: {pv.kubernetes.io/bind-completed: "yes"}}
                spec:
                  volumeName: disk
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                """);
        String volumes = CLAIM;
        pod("early", "", volumes);
        patchStatus(ApiKind.VOLUME_CLAIM, "data", "phase: Lost");
        pod("late", "", volumes);

        assertThat(events("early")).containsExactly("Started: Container started");
        assertThat(summary("late")).isEqualTo("Pending app=ContainerCreating");
    }

    @Test
    void thePauseImageRunsUntilItIsStoppedUnderAnyRestartPolicy() {
        String spec = "restartPolicy: Never, containers: [{name: app, image: '%s'}]";
        pod("pause", "", spec.formatted("registry.k8s.io/pause:3.10"));
        pod("other", "", spec.formatted("pause:5000/app"));

        assertThat(summary("pause")).isEqualTo("Running Ready app=running");
        assertThat(summary("other")).isEqualTo("Succeeded app=Completed:0");
    }

    @Test
    void aBoundPodRunsAndIsReadyAfterOneWrite() {
        var writes = new AtomicInteger();
        intercept(request -> writes.addAndGet(request.kind().equals(ApiKind.POD) ? 1 : 0));

        pod("web", "", "containers: [{name: app, image: a, resources: {limits: {cpu: 1}}}]");
        restart(2, Duration.ZERO);

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
        assertThat(status("web", "/podIPs/0/ip")).startsWith("240.0.");
        assertThat(status("web", "/hostIP")).startsWith("198.19.");
        assertThat(status("web", "/observedGeneration")).isEqualTo("1");
        assertThat(events("web")).containsExactly("Started: Container started");
        assertThat(writes).hasValue(1);
    }

    @Test
    void aPodThatRunsToCompletionSucceedsAtOnce() {
        pod("job", "", "restartPolicy: Never, initContainers: [{name: init, image: a}]");

        assertThat(summary("job")).isEqualTo("Succeeded init=Completed:0 app=Completed:0");
    }

    @Test
    void aPodOfANodeThatIsNotSimulatedIsLeftAlone() {
        create(ApiKind.NODE, "metadata: {name: real}");

        pod("web", "", "nodeName: real");

        assertThat(summary("web")).isEqualTo("Pending");
    }

    @Test
    void addressesStayUniqueAfterARestart() {
        pod("a", "", "");
        pod("b", "", "");
        restart(2, Duration.ZERO);
        pod("c", "", "");
        pod("host", "", "hostNetwork: true");

        assertThat(Stream.of("a", "b", "c").map(pod -> status(pod, "/podIP")))
                .doesNotHaveDuplicates();
        assertThat(status("host", "/podIP")).isEqualTo(status("host", "/hostIP"));
    }

    @Test
    void aRefusedWriteIsRepeated() {
        failRequests("down", _ -> true);
        pod("web", "", "");
        assertThat(summary("web")).isEqualTo("Pending");

        intercept(_ -> {});
        advanceSeconds(1);

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
        assertThat(events("web")).containsExactly("Started: Container started");
    }

    @Test
    void delaysBelowASecondAreExactInTheMiddleOfASecond() {
        restart(2, Duration.ofMillis(200));
        advance(Duration.ofMillis(700));

        pod("web", "ready: 400ms", "");

        assertChange("web", "Pending app=ContainerCreating", 200, "Running app=running");
        assertChange("web", "Running app=running", 400, "Running Ready app=running");
    }

    @Test
    void initContainersRunInOrderAndWaitForTheStartOfASidecar() {
        pod(
                "web",
                "run-for.one: 2s, started.side: 3s",
                """
                initContainers: [{name: one, image: a},
                  {name: side, image: a, restartPolicy: Always}, {name: two, image: a}]
                """);

        String sidecar =
                "Pending one=Completed:0 side=running two=PodInitializing app=PodInitializing";
        assertChange(
                "web",
                "Pending one=running side=PodInitializing two=PodInitializing app=PodInitializing",
                2000,
                sidecar);
        assertThat(status("web", "/conditions/1/message"))
                .isEqualTo("containers with incomplete status: [side two]");
        assertChange(
                "web",
                sidecar,
                3000,
                "Running Ready one=Completed:0 side=running two=Completed:0 app=running");
    }

    @Test
    void aPodIsReadyAtTheFirstAttemptsOfItsProbeThatSucceed() {
        pod(
                "web",
                "ready: 6s",
                """
                containers: [{name: app, image: a, readinessProbe: {tcpSocket: {port: 80},
                  initialDelaySeconds: 5, periodSeconds: 4, successThreshold: 2}}]
                """);

        assertChange("web", "Running app=running", 13_000, "Running Ready app=running");
        assertThat(events("web"))
                .containsOnlyOnce("Unhealthy: Readiness probe failed: simulated failure");
    }

    @Test
    void aChangedAnnotationTakesEffectOnARunningPod() {
        pod("web", "", "");

        annotate(ApiKind.POD, "web", "ready: never");
        assertThat(summary("web")).isEqualTo("Running app=running");

        annotate(ApiKind.POD, "web", "ready: null");
        assertThat(summary("web")).isEqualTo("Running Ready app=running");
    }

    @Test
    void aWrongAnnotationIsReportedOnceAndIgnored() {
        pod("web", "ready: soon, run-for.db: 1s", "");
        patch(ApiKind.POD, "web", "metadata: {labels: {a: b}}");

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
        assertThat(events("web"))
                .containsExactly(
                        "InvalidStage: The annotation simulation.leme.io/ready is ignored: it must"
                                + " be a duration such as 10s, or never",
                        "InvalidStage: The annotation simulation.leme.io/run-for.db is ignored: the"
                                + " pod has no container db",
                        "Started: Container started");
        assertThat(list(ApiKind.EVENT)).allMatch(event -> event.tree().path("count").asInt() == 1);
    }

    @Test
    void aReadinessGateKeepsAPodUnreadyUntilItsConditionHolds() {
        pod("web", "", "readinessGates: [{conditionType: example.com/balanced}]");
        assertThat(summary("web")).isEqualTo("Running app=running");

        patchStatus(
                ApiKind.POD, "web", "conditions: [{type: example.com/balanced, status: 'True'}]");

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
    }

    @Test
    void anImageThatCannotBePulledHoldsThePodUntilItIsReplaced() {
        pod("slow", "pulled: 3s", "");
        pod("never", "pulled: never", "");
        pod("web", "", "containers: [{name: app, image: registry.invalid/app}]");
        assertThat(summary("never")).isEqualTo("Pending app=ImagePullBackOff");
        assertThat(summary("web")).isEqualTo("Pending app=ImagePullBackOff");

        patch(ApiKind.POD, "web", "spec: {containers: [{name: app, image: app}]}");

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
        assertChange("slow", "Pending app=ContainerCreating", 3000, "Running Ready app=running");
    }

    @Test
    void aPodWaitsForTheSecretOfItsVolumeAndTheKeyOfItsVariable() {
        pod(
                "web",
                "",
                """
                volumes: [{name: tls, secret: {secretName: cert}},
                  {name: unused, secret: {secretName: absent}},
                  {name: extra, configMap: {name: absent, optional: true}}],
                containers: [{name: app, image: a,
                  volumeMounts: [{name: tls, mountPath: /a}, {name: extra, mountPath: /b}],
                  env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]}]
                """);
        assertThat(events("web"))
                .containsExactly(
                        "FailedMount: MountVolume.SetUp failed for volume \"tls\" : secret \"cert\""
                                + " not found");

        create(ApiKind.SECRET, "metadata: {name: cert}");
        create(ApiKind.CONFIG_MAP, "{metadata: {name: settings}, binaryData: {a: YQ==}}");
        assertThat(summary("web")).isEqualTo("Pending app=CreateContainerConfigError");
        assertThat(status("web", "/containerStatuses/0/state/waiting/message"))
                .isEqualTo("couldn't find key a in ConfigMap default/settings");

        patch(ApiKind.CONFIG_MAP, "settings", "{data: {a: b}, binaryData: null}");
        assertThat(summary("web")).isEqualTo("Running Ready app=running");
    }

    @Test
    void aNamespaceCanLetItsPodsStartWithoutTheirClaims() {
        pod("web", "", CLAIM);
        assertThat(summary("web")).isEqualTo("Pending app=ContainerCreating");

        annotate(ApiKind.NAMESPACE, "default", "ignore-missing: true");

        assertThat(summary("web")).isEqualTo("Running Ready app=running");
    }

    @Test
    void anEphemeralContainerRunsWithoutAffectingReadiness() {
        pod("web", "", "");

        admin.patch(
                get(ApiKind.POD, "web"),
                "ephemeralcontainers",
                yaml("spec: {ephemeralContainers: [{name: debug, image: a, stdin: true}]}"));
        settle();

        assertThat(summary("web")).isEqualTo("Running Ready app=running debug=running");
    }
}
