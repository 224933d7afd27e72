package io.leme.launcher.terminal;

import io.leme.gateway.history.diff.Referent;
import io.leme.gateway.history.diff.Referents;
import io.leme.launcher.terminal.api.ApiPath;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.HistoryClient;
import io.leme.launcher.terminal.api.RefusedRequest;
import io.leme.launcher.terminal.api.ResourceTypes;
import java.util.function.UnaryOperator;

/// Reads for the plan of `leme undo --to` through the API, and so with the user's rights.
///
/// @param revision of the version that the undo brings back
record RemoteReferents(ClusterConnection api, ResourceTypes types, String revision)
        implements Referents {
    @Override
    public Lookup now(Referent referent) {
        return read(referent, path -> path);
    }

    @Override
    public Lookup then(Referent referent) {
        return read(referent, path -> HistoryClient.at(revision, path));
    }

    private Lookup read(Referent referent, UnaryOperator<ApiPath> atMoment) {
        try {
            return types.ofKind(referent.kind())
                    .map(type -> atMoment.apply(type.path(referent.namespace(), referent.name())))
                    .<Lookup>map(path -> new Lookup.Found(api.get(path)))
                    .orElseGet(Lookup.Unknown::new);
        } catch (RefusedRequest refused) {
            if (TRANSIENT_CODES.contains(refused.code())) {
                throw refused;
            }
            return refused.isObjectAbsent() ? new Lookup.Absent() : new Lookup.Unknown();
        }
    }
}
