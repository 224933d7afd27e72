package io.leme.controllers.deployment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Spreads a change of a Deployment's replicas over its active revisions, so that scaling neither
/// advances nor reverts a rollout.
final class ProportionalScaling {
    private ProportionalScaling() {}

    /// Whether the replicas have changed since an active revision was last scaled.
    static boolean isDue(DeploymentSpec spec, DeploymentRevisions revisions) {
        return revisions.active().stream().anyMatch(each -> !isScaledFor(spec, each));
    }

    /// @param observedPods the pods in the status of the Deployment
    static List<RevisionSize> sizes(
            DeploymentSpec spec, DeploymentRevisions revisions, int observedPods) {
        List<DeploymentRevision> active = revisions.active();
        if (active.size() <= 1) {
            List<DeploymentRevision> candidates = active.isEmpty() ? revisions.all() : active;
            return candidates.isEmpty()
                    ? List.of()
                    : List.of(new RevisionSize(candidates.getLast(), spec.replicas()));
        }
        if (revisions.current().filter(each -> servesAll(spec, each)).isPresent()) {
            return active.subList(0, active.size() - 1).stream()
                    .map(old -> new RevisionSize(old, 0))
                    .toList();
        }
        if (spec.recreates()) {
            return active.stream().map(each -> new RevisionSize(each, each.size())).toList();
        }
        return distribute(spec, revisions, observedPods);
    }

    private static boolean isScaledFor(DeploymentSpec spec, DeploymentRevision revision) {
        return revision.annotatedNumber(RevisionAnnotations.DESIRED_REPLICAS)
                        .orElse(spec.replicas())
                == spec.replicas();
    }

    private static boolean servesAll(DeploymentSpec spec, DeploymentRevision current) {
        return current.isActive()
                && current.size() == spec.replicas()
                && current.available() == spec.replicas()
                && isScaledFor(spec, current);
    }

    /// Larger revisions come first, and the largest gets what rounding leaves over. Among equal
    /// ones, the newer grows first and the older shrinks first.
    private static List<RevisionSize> distribute(
            DeploymentSpec spec, DeploymentRevisions revisions, int observedPods) {
        int total = spec.replicas() == 0 ? 0 : spec.maxReplicas();
        int change = total - revisions.sum(DeploymentRevision::size);
        Comparator<DeploymentRevision> byAge = DeploymentRevision.OLDEST_FIRST;
        List<DeploymentRevision> ordered = new ArrayList<>(revisions.active());
        ordered.sort(
                Comparator.comparingInt(DeploymentRevision::size)
                        .reversed()
                        .thenComparing(change > 0 ? byAge.reversed() : byAge));
        List<RevisionSize> sizes = new ArrayList<>();
        int left = change;
        for (DeploymentRevision each : ordered) {
            int wanted = left == 0 ? 0 : shareOf(total, each, observedPods) - each.size();
            int step = change > 0 ? Math.min(wanted, left) : Math.max(wanted, left);
            sizes.add(new RevisionSize(each, each.size() + step));
            left -= step;
        }
        sizes.set(
                0,
                new RevisionSize(ordered.getFirst(), Math.max(0, sizes.getFirst().size() + left)));
        return sizes;
    }

    /// The size at which a revision has the same share of the total as when it was last scaled.
    private static int shareOf(int total, DeploymentRevision revision, int observedPods) {
        long annotated = revision.annotatedNumber(RevisionAnnotations.MAX_REPLICAS).orElse(0);
        long formerTotal = annotated > 0 ? annotated : observedPods;
        if (formerTotal == 0) {
            return Math.min(total, revision.size());
        }
        return Math.clamp(
                Math.round((double) revision.size() * total / formerTotal), 0, Integer.MAX_VALUE);
    }
}
