package io.leme.controllers.deployment;

import io.leme.machinery.apiclient.KubeObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The ReplicaSets of a Deployment.
///
/// @param current empty until the ReplicaSet for the present template is created
/// @param old oldest first
record DeploymentRevisions(Optional<DeploymentRevision> current, List<DeploymentRevision> old) {
    static DeploymentRevisions of(KubeObject deployment, List<KubeObject> sets) {
        List<DeploymentRevision> all =
                sets.stream()
                        .map(DeploymentRevision::new)
                        .sorted(DeploymentRevision.OLDEST_FIRST)
                        .toList();
        Optional<DeploymentRevision> current =
                all.stream()
                        .filter(each -> RevisionTemplates.same(deployment, each.set()))
                        .findFirst();
        return new DeploymentRevisions(
                current, all.stream().filter(each -> !current.equals(Optional.of(each))).toList());
    }

    /// The old revisions, then the current one.
    List<DeploymentRevision> all() {
        return Stream.concat(old.stream(), current.stream()).toList();
    }

    List<DeploymentRevision> active() {
        return all().stream().filter(DeploymentRevision::isActive).toList();
    }

    int sum(ToIntFunction<DeploymentRevision> count) {
        return Math.clamp(all().stream().mapToLong(count::applyAsInt).sum(), 0, Integer.MAX_VALUE);
    }

    /// The least number that the current revision must have.
    long nextNumber() {
        return old.stream().mapToLong(DeploymentRevision::number).max().orElse(0) + 1;
    }

    DeploymentRevisions withCurrent(KubeObject set) {
        return new DeploymentRevisions(Optional.of(new DeploymentRevision(set)), old);
    }

    /// With a newer state of one of the ReplicaSets.
    DeploymentRevisions with(KubeObject set) {
        UnaryOperator<DeploymentRevision> update =
                each -> each.name().equals(set.name()) ? new DeploymentRevision(set) : each;
        return new DeploymentRevisions(current.map(update), old.stream().map(update).toList());
    }

    /// The old revisions beyond the history limit that can be deleted now.
    List<DeploymentRevision> expired(int historyLimit) {
        List<DeploymentRevision> kept =
                old.stream()
                        .filter(each -> !each.set().isTerminating())
                        .sorted(Comparator.comparingLong(DeploymentRevision::number))
                        .toList();
        return kept.stream()
                .limit(Math.max(0, kept.size() - historyLimit))
                .filter(DeploymentRevision::isScaledToZero)
                .toList();
    }
}
