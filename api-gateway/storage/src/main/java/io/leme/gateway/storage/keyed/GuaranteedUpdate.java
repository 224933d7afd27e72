package io.leme.gateway.storage.keyed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectUpdate;
import io.leme.gateway.storage.ReadErrors;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.UpdateOutcome;
import io.leme.gateway.storage.format.DecodedValue;
import io.leme.gateway.storage.format.NewValue;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One guaranteed update: lets the update decide on a state of the object, writes on condition that
/// the object still has that state, and starts again with the newer state if it has not.
///
/// The first state may come from a cache, as in kube-apiserver, which saves a read. A write fails
/// if that state is stale. An error, and an object that is left unchanged, count only after the
/// store has confirmed the state.
final class GuaranteedUpdate {
    /// Attempts before the update fails with Conflict.
    private static final int MAX_ATTEMPTS = 64;

    private final KeySpace keys;
    private final StoredType type;
    private final StorageErrors errors;
    private final ObjectValues values;
    private final GuardedWriter writer;
    private final NamespacedName name;
    private final ObjectUpdate update;

    /// A state of the object.
    ///
    /// @param object empty if the object does not exist
    /// @param stored what the store has; null if the object does not exist or comes from a cache
    /// @param current whether the store has confirmed the state
    private record State(
            Optional<ApiObject> object, @Nullable DecodedValue stored, boolean current) {
        boolean isStale() {
            return stored != null && stored.isStale();
        }

        boolean isProtobuf() {
            return stored != null && stored.isProtobuf();
        }

        long revision() {
            return object.map(ApiObject::resourceVersion).orElse(0L);
        }
    }

    /// The result of one attempt: an outcome, or the state to start again with.
    private sealed interface AttemptResult {
        record Done(UpdateOutcome outcome) implements AttemptResult {}

        record Retry(State newer) implements AttemptResult {}
    }

    /// @param writer writes the object
    GuaranteedUpdate(GuardedWriter writer, NamespacedName name, ObjectUpdate update) {
        this.keys = writer.keys();
        this.type = writer.type();
        this.errors = writer.errors();
        this.values = writer.values();
        this.writer = writer;
        this.name = name;
        this.update = update;
    }

    /// @param cached state to begin with, which may be stale; null to read the object
    UpdateOutcome run(@Nullable ApiObject cached) {
        State state =
                cached == null || !cached.isComplete()
                        ? read()
                        : new State(Optional.of(cached), null, false);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            switch (attempt(state)) {
                case AttemptResult.Done(UpdateOutcome outcome) -> {
                    return outcome;
                }
                case AttemptResult.Retry(State newer) -> state = newer;
            }
        }

        throw ApiErrors.modified(type.resource(), name.name());
    }

    private AttemptResult attempt(State state) {
        ObjectUpdate.Decision decision;
        try {
            decision = update.decide(state.object());
        } catch (ApiException refusal) {
            State confirmed = confirmed(state);
            if (confirmed.revision() == state.revision()) {
                throw refusal;
            }
            return new AttemptResult.Retry(confirmed);
        }
        return switch (decision) {
            case ObjectUpdate.Decision.Keep(boolean rewrite) ->
                    rewrite && state.object().isPresent()
                            ? write(state, state.object().get().copy(), List.of(), true)
                            : keep(state);
            case ObjectUpdate.Decision.Write(ObjectNode next, var guards) ->
                    write(state, next, guards, false);
            case ObjectUpdate.Decision.Delete(ObjectNode last, var guards) ->
                    delete(state, last, guards);
        };
    }

    private AttemptResult keep(State state) {
        State confirmed = confirmed(state);
        if (confirmed.revision() != state.revision()) {
            return new AttemptResult.Retry(confirmed);
        }
        return done(
                UpdateOutcome.Effect.UNCHANGED,
                state.object().orElseThrow(() -> ApiErrors.notFound(type.resource(), name.name())));
    }

    private AttemptResult write(
            State state, ObjectNode next, List<WriteGuard> guards, boolean evenIfSame) {
        NewValue value = values.prepare(name, next, state.stored());
        if (!evenIfSame
                && state.object()
                        .filter(each -> value.isSameAs(each, state.stored()))
                        .isPresent()) {
            State present = confirmed(state);
            if (present.revision() != state.revision()) {
                return new AttemptResult.Retry(present);
            }
            if (!present.isStale()) {
                // An outdated schema may have pruned the change away.
                writer.confirmDefinition();
                return done(UpdateOutcome.Effect.UNCHANGED, value.at(state.revision()));
            }
        }

        boolean updates = state.object().isPresent();
        ValueWrite write =
                ValueWrite.of(
                        values,
                        key(),
                        value,
                        () -> confirmed(state).isProtobuf(),
                        bytes -> put(state, bytes, guards));
        return switch (write.attempt()) {
            case KeySpace.Attempt.Done(long revision) ->
                    done(
                            updates ? UpdateOutcome.Effect.UPDATED : UpdateOutcome.Effect.CREATED,
                            write.value().at(revision));
            case KeySpace.Attempt.Lost(Optional<KeySpace.Entry> newer) ->
                    new AttemptResult.Retry(state(newer));
        };
    }

    private KeySpace.Attempt put(State state, byte[] bytes, List<WriteGuard> guards) {
        return state.object().isPresent()
                ? writer.replace(name, bytes, state.revision(), guards)
                : writer.create("update", name, bytes, guards);
    }

    private AttemptResult delete(State state, ObjectNode last, List<WriteGuard> guards) {
        return switch (errors.call("delete", () -> keys.delete(key(), state.revision(), guards))) {
            case KeySpace.Attempt.Done(long revision) ->
                    done(UpdateOutcome.Effect.DELETED, ApiObject.own(last, revision));
            case KeySpace.Attempt.Lost(Optional<KeySpace.Entry> newer) ->
                    new AttemptResult.Retry(state(newer));
        };
    }

    private static AttemptResult done(UpdateOutcome.Effect effect, ApiObject object) {
        return new AttemptResult.Done(new UpdateOutcome(effect, object));
    }

    private State confirmed(State state) {
        return state.current() ? state : read();
    }

    private State read() {
        return state(errors.call("update", () -> keys.read(key())).first());
    }

    private State state(Optional<KeySpace.Entry> entry) {
        Optional<DecodedValue> stored =
                entry.map(found -> values.read(found.key(), found.value(), found.modRevision()));
        return new State(
                stored.map(DecodedValue::object).map(ReadErrors::requireReadable),
                stored.orElse(null),
                true);
    }

    private String key() {
        return type.keyPrefix() + name.path();
    }
}
