package io.leme.launcher.process.badday;

import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import java.util.List;

/// The steps on one node.
record NodeSteps(StoryObjects objects, StepChoice choice, PlayedKubelet kubelet) {
    private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";
    private static final String MAINTENANCE = "example.com/maintenance";

    void offer(RoundKind round) {
        KubeObject node = objects.find(ApiKind.NODE, kubelet.name).orElse(null);
        if (node == null) {
            if (round == RoundKind.MEDIUM) {
                offer(100, "registers again", kubelet::register);
            }
            return;
        }
        boolean cordoned = node.asNode().isUnschedulable();
        offer(
                cordoned ? 6 : 1,
                cordoned ? "is uncordoned" : "is cordoned",
                () -> objects.merge(node, "", "spec: {unschedulable: %s}".formatted(!cordoned)));
        for (String taint : List.of(MAINTENANCE, OUT_OF_SERVICE)) {
            if (has(node, taint)) {
                offer(
                        15,
                        "loses the taint " + taint,
                        () ->
                                objects.edit(
                                        node,
                                        each ->
                                                each.withArray("/spec/taints")
                                                        .removeIf(old ->
                                                                old.path("key")
                                                                        .asText()
                                                                        .equals(taint))));
            }
        }
        if (round == RoundKind.MEDIUM) {
            offerMedium(node);
        } else if (round == RoundKind.LONG) {
            offerLong(node);
        }
    }

    private void offerMedium(KubeObject node) {
        offerTaint(15, node, MAINTENANCE);
        switch (kubelet.state()) {
            case READY -> offerState(20, "is not ready", PlayedKubelet.State.NOT_READY);
            case NOT_READY -> offerState(80, "is ready", PlayedKubelet.State.RESUMING);
            case SILENT -> {
                offerState(60, "returns", PlayedKubelet.State.RESUMING);
                offerState(80, "returns, not ready at first", PlayedKubelet.State.STARTING);
                offerTaint(60, node, OUT_OF_SERVICE);
            }
            case STARTING, RESUMING -> {}
        }
    }

    private void offerLong(KubeObject node) {
        if (kubelet.state() == PlayedKubelet.State.READY) {
            offerState(400, "falls silent", PlayedKubelet.State.SILENT);
        }
        // kube-controller-manager forgets in a restart what a deleted node had mounted.
        if (objects.round() > RoundKind.DAY.lastIndexOf(RoundKind.RECOVERY)
                || objects.of(StoryObjects.ATTACHMENT)
                        .noneMatch(each ->
                                each.spec().path("nodeName").asText().equals(kubelet.name))) {
            offer(
                    150,
                    "is deleted",
                    () -> {
                        kubelet.become(PlayedKubelet.State.SILENT);
                        objects.api.delete(node);
                    });
        }
    }

    private void offerTaint(int weight, KubeObject node, String key) {
        if (!has(node, key)) {
            offer(
                    weight,
                    "gets the taint " + key,
                    () ->
                            objects.edit(
                                    node,
                                    each ->
                                            each.withArray("/spec/taints")
                                                    .addObject()
                                                    .put("key", key)
                                                    .put("effect", "NoExecute")));
        }
    }

    private void offerState(int weight, String words, PlayedKubelet.State state) {
        offer(weight, words, () -> kubelet.become(state));
    }

    private void offer(int weight, String words, Runnable step) {
        choice.offer(weight, "node " + objects.shorten(kubelet.name) + " " + words, step);
    }

    private static boolean has(KubeObject node, String taint) {
        return node.asNode().taints().findValuesAsText("key").contains(taint);
    }
}
