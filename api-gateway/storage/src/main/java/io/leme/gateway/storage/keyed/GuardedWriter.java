package io.leme.gateway.storage.keyed;

import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.WritePrecondition;
import io.leme.gateway.storage.format.ObjectValues;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Writes the keys of objects, under the precondition of their type if it has one.
///
/// @param precondition null if objects can always be written
record GuardedWriter(
        KeySpace keys,
        StoredType type,
        StorageErrors errors,
        ObjectValues values,
        @Nullable WritePrecondition precondition) {
    /// Attempts before a write fails, because a guarded key changes all the time.
    private static final int MAX_ATTEMPTS = 64;

    /// Writes a new object, if there is none of that name and all guards hold.
    ///
    /// @param operation verb for the error text
    /// @throws io.leme.machinery.meta.status.ApiException also when the precondition forbids the
    ///   create
    KeySpace.Attempt create(
            String operation, NamespacedName name, byte[] value, List<WriteGuard> guards) {
        return renewing(operation, 0, guards, all -> createOnce(operation, name, value, all));
    }

    private KeySpace.Attempt createOnce(
            String operation, NamespacedName name, byte[] value, List<WriteGuard> guards) {
        String key = type.keyPrefix() + name.path();
        WritePrecondition required = precondition;
        if (required == null) {
            return errors.call(operation, () -> keys.put(key, value, 0, guards));
        }

        var definition = new KeySpace.Version(type.definitionKey(), required.resourceVersion());
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            KeySpace.Version expected = definition;
            switch (errors.call(operation, () -> keys.create(key, value, expected, guards))) {
                case KeySpace.Creation.Done(long revision) -> {
                    return new KeySpace.Attempt.Done(revision);
                }
                case KeySpace.Creation.Exists(KeySpace.Entry current) -> {
                    return new KeySpace.Attempt.Lost(Optional.of(current));
                }
                case KeySpace.Creation.Outdated(Optional<KeySpace.Entry> newer) -> {
                    long actual = newer.map(KeySpace.Entry::modRevision).orElse(0L);
                    if (actual == expected.modRevision()) {
                        return new KeySpace.Attempt.Lost(Optional.empty());
                    }
                    required.check(
                            name,
                            newer.map(each -> values.readDefinition(each.key(), each.value())));
                    definition = new KeySpace.Version(expected.key(), actual);
                }
            }
        }
        throw ApiErrors.serverTimeout(type.resource(), operation);
    }

    /// Replaces an object, if it has the expected version and all guards hold.
    KeySpace.Attempt replace(
            NamespacedName name, byte[] value, long expected, List<WriteGuard> guards) {
        String key = type.keyPrefix() + name.path();
        List<WriteGuard> all = new ArrayList<>(guards);
        if (precondition != null) {
            all.add(
                    WriteGuard.unchanged(type.definitionKey(), precondition.resourceVersion())
                            .renewedBy(precondition::confirm));
        }
        return renewing(
                "update",
                expected,
                all,
                each -> errors.call("update", () -> keys.put(key, value, expected, each)));
    }

    /// Repeats a write that a guard has stopped, for as long as one of them can be renewed.
    private KeySpace.Attempt renewing(
            String operation,
            long expected,
            List<WriteGuard> first,
            Function<List<WriteGuard>, KeySpace.Attempt> write) {
        List<WriteGuard> guards = first;
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            KeySpace.Attempt result = write.apply(guards);
            if (!(result instanceof KeySpace.Attempt.Lost(Optional<KeySpace.Entry> current))
                    || current.map(KeySpace.Entry::modRevision).orElse(0L) != expected) {
                return result;
            }
            List<WriteGuard> renewed = guards.stream().map(WriteGuard::renewed).toList();
            if (renewed.equals(guards)) {
                return result;
            }
            guards = renewed;
        }
        throw ApiErrors.serverTimeout(type.resource(), operation);
    }

    /// Checks the precondition for a decision that writes nothing.
    void confirmDefinition() {
        if (precondition != null) {
            var _ = precondition.confirm();
        }
    }
}
