package io.leme.gateway.keys.space;

import io.leme.client.error.ErrorReason;
import io.leme.gateway.keys.store.KeyCalls;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.KeyTranslation;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.wire.history.Change;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.history.ChangesResponse;
import io.leme.wire.history.HistoryGrpc;
import io.leme.wire.history.LocateRequest;
import io.leme.wire.history.LocateResponse;
import io.leme.wire.history.Moment;
import io.leme.wire.history.Stamp;

/// Leme's history service, confined to one namespace. The responses lack what tells of other
/// namespaces: the bytes and the number of their changes, and the gateway's user in the store.
public final class NamespaceHistory {
    private final KeyCalls store;
    private final NamespaceGuard guard;
    private final KeyTranslation translation;

    NamespaceHistory(KeyCalls store, NamespaceGuard guard, KeyTranslation translation) {
        this.store = store;
        this.guard = guard;
        this.translation = translation;
    }

    public LocateResponse locate(LocateRequest request) {
        if (request.hasHistoryBytes()) {
            throw KeyErrors.of(ErrorReason.PERMISSION_DENIED);
        }
        LocateResponse.Builder response =
                store.read(HistoryGrpc.getLocateMethod(), request).toBuilder();
        for (var field : response.getAllFields().entrySet()) {
            if (field.getValue() instanceof Moment moment && moment.hasStamp()) {
                response.setField(
                        field.getKey(),
                        moment.toBuilder().setStamp(local(moment.getStamp())).build());
            }
        }
        return response.build();
    }

    public ChangesResponse changes(ChangesRequest request) {
        SpaceLayout layout = translation.layout();
        ChangesRequest.Builder stored = request.toBuilder().clearMaxScanned();
        for (var range : stored.getRangesBuilderList()) {
            range.setKey(layout.stored(range.getKey()))
                    .setRangeEnd(layout.storedEnd(range.getRangeEnd()));
        }
        long _ = guard.revision();
        ChangesResponse.Builder response =
                store.read(HistoryGrpc.getChangesMethod(), stored.build()).toBuilder();
        for (Change.Builder change : response.getChangesBuilderList()) {
            change.setEvent(translation.local(change.getEvent()));
            if (change.hasStamp()) {
                change.setStamp(local(change.getStamp()));
            }
        }
        return response.setScanned(response.getChangesCount()).build();
    }

    private static Stamp local(Stamp stored) {
        return stored.toBuilder().clearHistoryBytes().clearStoreUser().build();
    }
}
