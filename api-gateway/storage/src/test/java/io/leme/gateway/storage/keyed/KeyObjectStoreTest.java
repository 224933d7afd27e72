package io.leme.gateway.storage.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.storage.ListQuery;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStoreContract;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ObjectWatch;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.gateway.storage.WatchSignal;
import io.leme.gateway.storage.WatchSignal.ChangeType;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyObjectStoreTest extends ObjectStoreContract {
    private final HeapKeySpace keys = new HeapKeySpace();
    private final ObjectStore store = new KeyObjectStore(keys, TYPE, System::nanoTime);

    @Override
    protected ObjectStore store() {
        return store;
    }

    @Override
    protected void compact() {
        keys.compact(keys.revision());
    }

    @Test
    void aStoreOutOfReachIsToldAsServerTimeout() {
        keys.setUnreachable(true);

        assertThatThrownBy(() -> store.list(ListQuery.mostRecent(SelectionPredicate.EVERYTHING)))
                .isInstanceOf(ApiException.class)
                .hasMessage(
                        "The list operation against configmaps could not be completed at this time,"
                                + " please try again.");
    }

    @Test
    void anUpdateFromAStaleCacheIsDecidedAgainOnTheStoredState() {
        ApiObject stale = create("default", "a", "red");
        paint("default", "a", "blue");
        List<String> seen = new ArrayList<>();

        UpdateOutcome outcome =
                store.guaranteedUpdate(
                        stale.name(), stale, current -> darken(current.orElseThrow(), seen));

        assertThat(seen).containsExactly("red", "blue");
        assertThat(outcome.object().meta().label("color")).isEqualTo("dark blue");
    }

    @Test
    void anUpdateThatIsRefusedCountsOnlyForTheStoredState() {
        ApiObject stale = create("default", "a", "red");
        ObjectUpdate update =
                current -> {
                    if ("red".equals(current.orElseThrow().meta().label("color"))) {
                        throw ApiErrors.badRequest("not red");
                    }
                    return new ObjectUpdate.Decision.Write(painted(current.get(), "green"));
                };

        assertThatThrownBy(() -> store.guaranteedUpdate(stale.name(), stale, update))
                .hasMessage("not red");
        paint("default", "a", "blue");
        assertThat(store.guaranteedUpdate(stale.name(), stale, update).effect())
                .isEqualTo(UpdateOutcome.Effect.UPDATED);
    }

    @Test
    void anObjectThatIsOnlyUnchangedInAStaleCacheIsWritten() {
        ApiObject stale = create("default", "a", "red");
        ObjectUpdate update =
                current -> new ObjectUpdate.Decision.Write(painted(current.orElseThrow(), "red"));

        assertThat(store.guaranteedUpdate(stale.name(), stale, update).effect())
                .isEqualTo(UpdateOutcome.Effect.UNCHANGED);
        paint("default", "a", "blue");
        assertThat(store.guaranteedUpdate(stale.name(), stale, update).effect())
                .isEqualTo(UpdateOutcome.Effect.UPDATED);
    }

    @Test
    void aCacheGetsTheInstanceOfTheWriterAndDecodesTheWritesOfOthers() throws Exception {
        try (ObjectWatch feed = store.follow(keys.revision())) {
            ApiObject created = create("default", "a", "red");
            ApiObject updated = paint("default", "a", "blue").object();
            var other = new KeyObjectStore(keys, TYPE, System::nanoTime);
            var green = new ObjectUpdate.Decision.Write(painted(updated, "green"));
            ApiObject foreign = other.guaranteedUpdate(created.name(), _ -> green).object();
            ApiObject deleted = deleteFrom(store, created.name());

            assertThat(changed(feed).object()).isSameAs(created);
            assertThat(changed(feed).object()).isSameAs(updated);
            assertThat(changed(feed).object().json()).isEqualTo(foreign.json());
            WatchSignal.Changed deletion = changed(feed);
            assertThat(deletion.type()).isEqualTo(ChangeType.DELETED);
            assertThat(deletion.object().name()).isEqualTo(created.name());
            assertThat(deletion.object().resourceVersion()).isEqualTo(deleted.resourceVersion());
        }
    }

    private static WatchSignal.Changed changed(ObjectWatch feed) throws InterruptedException {
        return (WatchSignal.Changed) feed.next();
    }

    private static ObjectUpdate.Decision darken(ApiObject current, List<String> seen) {
        String color = String.valueOf(current.meta().label("color"));
        seen.add(color);
        return new ObjectUpdate.Decision.Write(painted(current, "dark " + color));
    }
}
