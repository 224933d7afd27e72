package io.leme.controllers.owner;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.ContainerView;
import io.leme.machinery.view.PodPhase;
import io.leme.machinery.view.PodView;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Chooses the pods to delete when a ReplicaSet or a Job has too many, by the criteria of
/// Kubernetes.
public final class ScaleDownOrder {
    private static final String DELETION_COST = "controller.kubernetes.io/pod-deletion-cost";

    private static final Comparator<Candidate> BY_PROGRESS =
            Comparator.comparing(Candidate::scheduled)
                    .thenComparingInt(Candidate::phaseRank)
                    .thenComparing(Candidate::ready);

    private static final Comparator<Candidate> BY_RESTARTS =
            Comparator.comparingInt(Candidate::restarts)
                    .thenComparingInt(Candidate::sidecarRestarts)
                    .reversed();

    private static final Comparator<Candidate> OF_JOB =
            BY_PROGRESS
                    .thenComparing(Candidate::readySince, Comparator.reverseOrder())
                    .thenComparing(BY_RESTARTS)
                    .thenComparing(
                            candidate -> candidate.pod().created(), Comparator.reverseOrder());

    private static final Comparator<Candidate> OF_SET =
            BY_PROGRESS
                    .thenComparingInt(Candidate::cost)
                    .thenComparingInt(candidate -> -candidate.relatedOnNode())
                    .thenComparingInt(Candidate::readyAgeRank)
                    .thenComparing(BY_RESTARTS)
                    .thenComparingInt(Candidate::ageRank)
                    .thenComparing(candidate -> candidate.pod().uid());

    private ScaleDownOrder() {}

    /// The criteria of a pod, read once for all comparisons.
    private record Candidate(
            KubeObject pod,
            boolean scheduled,
            int phaseRank,
            boolean ready,
            int cost,
            int relatedOnNode,
            Instant readySince,
            int readyAgeRank,
            int restarts,
            int sidecarRestarts,
            int ageRank) {}

    /// All pods of a Job, the first to go first.
    public static List<KubeObject> ofJob(List<KubeObject> pods, Instant now) {
        return pods.stream()
                .map(pod -> candidate(pod, 0, now))
                .sorted(OF_JOB)
                .map(Candidate::pod)
                .toList();
    }

    /// The pods of a set that go first.
    ///
    /// @param related the pods that should stay spread over the nodes
    public static List<KubeObject> first(
            int count, List<KubeObject> pods, List<KubeObject> related, Instant now) {
        if (count >= pods.size()) {
            return pods;
        }
        Map<String, Integer> perNode = new HashMap<>();
        related.forEach(pod -> perNode.merge(pod.asPod().nodeName(), 1, Integer::sum));
        return pods.stream()
                .map(pod -> candidate(pod, perNode.getOrDefault(pod.asPod().nodeName(), 0), now))
                .sorted(OF_SET)
                .limit(count)
                .map(Candidate::pod)
                .toList();
    }

    private static Candidate candidate(KubeObject pod, int relatedOnNode, Instant now) {
        PodView view = pod.asPod();
        boolean ready = view.isReady();
        Instant readySince = ready ? view.ready().since().orElse(Instant.MAX) : now;
        return new Candidate(
                pod,
                view.isScheduled(),
                view.is(PodPhase.RUNNING) ? 2 : (view.is(PodPhase.UNKNOWN) ? 1 : 0),
                ready,
                pod.annotation(DELETION_COST).map(ScaleDownOrder::cost).orElse(0),
                relatedOnNode,
                readySince,
                ageRank(readySince, now),
                mostRestarts(pod.status().path("containerStatuses").valueStream()),
                mostRestarts(sidecarStatuses(pod)),
                ageRank(pod.created(), now));
    }

    private static int cost(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    /// The binary logarithm of the age in nanoseconds. Pods of similar age rank alike, so that a
    /// scale-down does not simply undo the latest scale-up.
    private static int ageRank(Instant since, Instant now) {
        if (since.isAfter(now)) {
            return -1;
        }
        long nanos = TimeUnit.NANOSECONDS.convert(Duration.between(since, now));
        return Long.SIZE - Long.numberOfLeadingZeros(nanos);
    }

    private static Stream<JsonNode> sidecarStatuses(KubeObject pod) {
        List<String> sidecars =
                ContainerView.sidecars(pod.spec()).map(ContainerView::name).toList();
        return pod.status()
                .path("initContainerStatuses")
                .valueStream()
                .filter(status -> sidecars.contains(status.path("name").asText()));
    }

    private static int mostRestarts(Stream<JsonNode> statuses) {
        return statuses.mapToInt(status -> status.path("restartCount").asInt()).max().orElse(0);
    }
}
