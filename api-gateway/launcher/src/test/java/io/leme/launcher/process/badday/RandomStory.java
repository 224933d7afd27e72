package io.leme.launcher.process.badday;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/// One story while it is told: it draws the steps, and plays what is outside the control plane.
final class RandomStory {
    private static final int WORKLOAD_ROUNDS = 3;
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

    final int seed;
    final StoryObjects objects;
    final List<PlayedKubelet> kubelets = new ArrayList<>();

    private final List<KubeObject> workloads = new ArrayList<>();
    private final List<Diary.Entry> entries = new ArrayList<>();
    private String step = "set up";
    private List<String> alive = List.of();

    RandomStory(int seed, ApiClient api, InstantSource clock) {
        this.seed = seed;
        this.objects = new StoryObjects("day" + seed, api);
        for (String node : List.of("-a", "-b")) {
            kubelets.add(new PlayedKubelet(objects.namespace + node, objects, clock));
        }
    }

    /// Only some have one, because each definition costs kube-apiserver much time.
    boolean hasCustomKind() {
        return seed % 4 == 0;
    }

    void setUp() {
        objects.createClusterScoped(ApiKind.NAMESPACE, objects.namespace, "{}");
        objects.api.createIfAbsent(
                ApiKind.SERVICE_ACCOUNT,
                ApiKind.SERVICE_ACCOUNT.newObject(objects.namespace, "default"));
        kubelets.forEach(PlayedKubelet::register);
        if (hasCustomKind()) {
            String group = objects.customKind().group();
            objects.createClusterScoped(
                    StoryObjects.DEFINITION,
                    "apps." + group,
                    """
                    spec:
                      group: %s
                      scope: Namespaced
                      names: {kind: App, plural: apps}
                      versions:
                      - name: v1
                        served: true
                        storage: true
                        schema: {openAPIV3Schema: {type: object}}
                    """
                            .formatted(group));
        }
    }

    void takeStep(RoundKind round) {
        objects.begin(entries.size());
        var choice = new StepChoice(seed, objects);
        var workloadSteps = new WorkloadSteps(objects, choice, workloads);
        var ownerSteps = new OwnerSteps(objects, choice);
        if (objects.round() <= WORKLOAD_ROUNDS) {
            workloadSteps.offerCreations(1);
        } else if (objects.round() == WORKLOAD_ROUNDS + 1) {
            ownerSteps.offerCreations(1);
        } else if (objects.staying(ApiKind.NAMESPACE).findAny().isPresent()) {
            workloadSteps.offer(round);
            ownerSteps.offer(round);
            new VolumeSteps(objects, choice).offer();
            new WebhookSteps(objects, choice).offer(round);
            kubelets.forEach(each -> new NodeSteps(objects, choice, each).offer(round));
        }
        step = choice.take();
    }

    /// Lets the kubelets and the CSI driver do their work.
    void play() {
        alive = new ObjectLines(objects).all();
        try {
            kubelets.forEach(PlayedKubelet::sync);
            new PlayedCsiDriver(objects).sync();
            objects.staying(ApiKind.POD).forEach(this::rank);
        } catch (ApiException stale) {
            stale.throwUnless(StatusReason.CONFLICT, StatusReason.NOT_FOUND);
            objects.markChanged();
        }
    }

    /// Makes a ReplicaSet delete its newest pod first. It chooses among pods of a similar age by
    /// their uids.
    private void rank(KubeObject pod) {
        if (pod.label("pod-template-hash") != null && pod.annotation(DELETION_COST).isEmpty()) {
            objects.merge(
                    pod,
                    "",
                    "metadata: {annotations: {%s: '%d'}}"
                            .formatted(DELETION_COST, -objects.birthRound(pod.uid())));
        }
    }

    /// Whether it has agreed with a diary until this round, but does not now.
    boolean lagsBehind(Diary expected) {
        return !expected.entries().get(entries.size()).alive().equals(alive)
                && expected.entries().subList(0, entries.size()).equals(entries);
    }

    void endRound() {
        entries.add(new Diary.Entry(step, alive));
    }

    Diary diary() {
        return new Diary(seed, List.copyOf(entries));
    }
}
