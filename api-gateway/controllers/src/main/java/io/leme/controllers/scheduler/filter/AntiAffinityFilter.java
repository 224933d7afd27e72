package io.leme.controllers.scheduler.filter;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.model.AffinityTerm;
import io.leme.controllers.scheduler.model.DomainCounts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodCensus;
import io.leme.controllers.scheduler.model.PodFootprint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// InterPodAffinity for required anti-affinity, in both directions: a pod stays out of the domains
/// of the pods that its terms select, and of the pods whose terms select it.
public final class AntiAffinityFilter implements NodeFilter {
    private static final NodeRejection BY_OWN_TERMS =
            NodeRejection.resolvable(
                    Obstacle.TOPOLOGY, "node(s) didn't match pod anti-affinity rules");
    private static final NodeRejection BY_OTHERS_TERMS =
            NodeRejection.resolvable(
                    Obstacle.TOPOLOGY, "node(s) didn't satisfy existing pods anti-affinity rules");

    private final PodFootprint pod;
    private final List<AffinityTerm> ownTerms;
    private final Informer namespaces;
    private final DomainCounts avoided = new DomainCounts();
    private final DomainCounts objecting = new DomainCounts();

    public AntiAffinityFilter(PendingPod pod, PodCensus census, Informer namespaces) {
        this.pod = pod.footprint();
        this.ownTerms = pod.affinityTerms(AffinityTerm.Kind.REQUIRED_ANTI_AFFINITY);
        this.namespaces = namespaces;
        for (AffinityTerm term : ownTerms) {
            avoided.addAll(term.topologyKey(), census.selected(term.selection(namespaces)), 1);
        }
        census.termHolders()
                .forEach((term, holders) -> {
                    if (objects(term)) {
                        objecting.addAll(term.topologyKey(), holders, 1);
                    }
                });
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        if (avoided.sum(node) > 0) {
            return BY_OWN_TERMS;
        }
        return objecting.sum(node) > 0 ? BY_OTHERS_TERMS : null;
    }

    @Override
    public void suppose(PodFootprint other, NodeInfo node, int delta) {
        for (AffinityTerm term : ownTerms) {
            if (term.selects(other, namespaces)) {
                avoided.add(term.topologyKey(), node, delta);
            }
        }
        for (AffinityTerm term : other.affinityTerms()) {
            if (objects(term)) {
                objecting.add(term.topologyKey(), node, delta);
            }
        }
    }

    private boolean objects(AffinityTerm term) {
        return term.kind() == AffinityTerm.Kind.REQUIRED_ANTI_AFFINITY
                && term.selects(pod, namespaces);
    }
}
