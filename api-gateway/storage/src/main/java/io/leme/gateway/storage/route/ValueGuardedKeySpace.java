package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Adds to each write the guards that its value calls for. Each requires that a key is absent.
public final class ValueGuardedKeySpace extends ForwardingKeySpace {
    private final Function<byte[], List<WriteGuard>> guardsOf;
    private final String refusal;

    /// @param refusal the message of the conflict if one of those guards fails
    public ValueGuardedKeySpace(
            KeySpace keys, Function<byte[], List<WriteGuard>> guardsOf, String refusal) {
        super(keys);
        this.guardsOf = guardsOf;
        this.refusal = refusal;
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        Attempt result = keys.put(key, value, expected, all(value, guards));
        if (result instanceof Attempt.Lost(Optional<Entry> current)) {
            explain(value, current, expected);
        }
        return result;
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        Creation result = keys.create(key, value, other, all(value, guards));
        if (result instanceof Creation.Outdated(Optional<Entry> newer)) {
            explain(value, newer, other.modRevision());
        }
        return result;
    }

    /// Reads the guarded keys only if the version of the compared key does not explain the loss.
    private void explain(byte[] value, Optional<Entry> compared, long expected) {
        if (compared.map(Entry::modRevision).orElse(0L) == expected
                && guardsOf.apply(value).stream()
                        .anyMatch(guard -> keys.read(guard.key()).first().isPresent())) {
            throw ApiErrors.of(StatusReason.CONFLICT, refusal);
        }
    }

    private List<WriteGuard> all(byte[] value, List<WriteGuard> guards) {
        List<WriteGuard> more = guardsOf.apply(value);
        return more.isEmpty() ? guards : Stream.concat(guards.stream(), more.stream()).toList();
    }
}
