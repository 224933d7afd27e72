package io.leme.controllers.job;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.PodView;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/// Runs the Job controller on a job named `j`, and plays the kubelet.
abstract class JobFixture extends ClusterFixture {
    private ControllerContext controller;

    @BeforeEach
    final void startController() {
        controller = run(JobController::register);
        run(FinishedJobCleaner::register);
    }

    protected void stop() {
        controller.close();
    }

    protected void restart() {
        stop();
        controller = run(JobController::register);
    }

    /// @param spec fields of the spec, in flow style
    protected void createJob(String spec) {
        createJob(spec, "Never");
    }

    protected void createJob(String spec, String restartPolicy) {
        create(
                ApiKind.JOB,
                """
                metadata: {name: j}
                spec: {template: {spec: {restartPolicy: %s, containers: [{name: c, image: i}]}}, %s}
                """
                        .formatted(restartPolicy, spec));
    }

    protected JsonNode status() {
        return get(ApiKind.JOB, "j").status();
    }

    protected int count(String field) {
        return status().path(field).asInt();
    }

    /// The true conditions as `TYPE/REASON`.
    protected List<String> conditions() {
        return status().path("conditions")
                .valueStream()
                .filter(each -> each.path("status").asText().equals("True"))
                .map(each -> each.path("type").asText() + "/" + each.path("reason").asText())
                .toList();
    }

    /// Sorted by name, and so by index.
    protected List<String> active() {
        return names(ApiKind.POD, each -> each.asPod().isActive());
    }

    protected List<String> activeIndexes() {
        return active().stream()
                .map(name ->
                        get(ApiKind.POD, name).annotation(PodView.COMPLETION_INDEX).orElseThrow())
                .toList();
    }

    protected void exit(String pod, int code) {
        patchStatus(
                ApiKind.POD,
                pod,
                """
                phase: %s
                containerStatuses:
                - {name: c, state: {terminated: {exitCode: %s, finishedAt: '%s'}}}
                """
                        .formatted(
                                code == 0 ? "Succeeded" : "Failed",
                                code,
                                KubernetesTime.seconds(clock.instant())));
    }

    protected void exitFirst(int code) {
        exit(active().getFirst(), code);
    }

    /// Makes the first active pod run on a node, so that a deletion does not remove it at once.
    protected String runFirst() {
        String pod = active().getFirst();
        bind(pod, "n");
        setReady(pod, true);
        return pod;
    }
}
