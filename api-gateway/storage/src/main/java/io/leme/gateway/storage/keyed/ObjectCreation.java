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
import org.jspecify.annotations.Nullable;

/// Writes the keys of objects, under the precondition of their type if it has one.
///
/// @param precondition null if objects can always be written
record ObjectCreation(
        KeySpace keys,
        StoredType type,
        StorageErrors errors,
        ObjectValues values,
        @Nullable WritePrecondition precondition) {
    /// Attempts before a write fails, because the definition changes all the time.
    private static final int MAX_ATTEMPTS = 64;

    /// Writes a new object, if there is none of that name and all guards hold.
    ///
    /// @param operation verb for the error text
    /// @throws io.leme.machinery.meta.status.ApiException also when the precondition forbids the
    ///   create
    KeySpace.Attempt put(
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
        WritePrecondition required = precondition;
        if (required == null) {
            return errors.call("update", () -> keys.put(key, value, expected, guards));
        }
        long version = required.resourceVersion();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            List<WriteGuard> all = new ArrayList<>(guards);
            all.add(WriteGuard.unchanged(type.definitionKey(), version));
            KeySpace.Attempt result =
                    errors.call("update", () -> keys.put(key, value, expected, all));
            boolean byGuard =
                    result instanceof KeySpace.Attempt.Lost(Optional<KeySpace.Entry> current)
                            && current.filter(each -> each.modRevision() == expected).isPresent();
            long newest = byGuard ? required.confirm() : version;
            if (newest == version) {
                return result;
            }
            version = newest;
        }
        throw ApiErrors.serverTimeout(type.resource(), "update");
    }

    /// Checks the precondition for a decision that writes nothing.
    void confirmDefinition() {
        if (precondition != null) {
            var _ = precondition.confirm();
        }
    }
}
