package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.Referent;
import io.leme.gateway.history.diff.Referents;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import java.util.Optional;

/// Reads for the plan of an undo only what its caller could read, so that the plan reveals nothing
/// else.
///
/// @param revision of the version that the undo brings back
record VisibleReferents(HistorySources sources, ReadRights rights, long revision)
        implements Referents {
    @Override
    public Lookup now(Referent referent) {
        return served(referent)
                .filter(resource -> visibleFrom(resource, referent) != ReadRights.NEVER)
                .map(resource -> read(resource, referent))
                .orElseGet(Lookup.Unknown::new);
    }

    @Override
    public Lookup then(Referent referent) {
        return served(referent)
                .filter(resource ->
                        sources.inMainStore()
                                .test(resource.definition().resource().groupResource()))
                .filter(resource -> visibleFrom(resource, referent) <= revision)
                .map(resource -> read(resource.at(revision, () -> {}), referent))
                .orElseGet(Lookup.Unknown::new);
    }

    private Optional<Resource> served(Referent referent) {
        return sources.catalog().get().all().stream()
                .filter(each -> each.definition().kind().groupKind().equals(referent.kind()))
                .filter(each -> each.form().isPresent())
                .filter(each -> !each.definition().namespaced() || !referent.namespace().isEmpty())
                .findFirst();
    }

    private long visibleFrom(Resource resource, Referent referent) {
        return rights.ofObject(
                resource.definition().resource().groupResource(), name(resource, referent));
    }

    private static NamespacedName name(Resource resource, Referent referent) {
        return new NamespacedName(
                resource.definition().namespaced() ? referent.namespace() : "", referent.name());
    }

    private static Lookup read(Resource resource, Referent referent) {
        try {
            ObjectNode object = ChangeResource.objectIn(resource, name(resource, referent));
            return object == null ? new Lookup.Absent() : new Lookup.Found(object);
        } catch (ApiException failure) {
            if (TRANSIENT_CODES.contains(failure.status().code())) {
                throw failure;
            }
            return new Lookup.Unknown();
        }
    }
}
