package io.leme.gateway.storage.route;

import io.leme.gateway.storage.keyed.KeySpace;
import io.leme.machinery.meta.WriteGuard;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Adds to each write the guards that its value calls for.
public final class ValueGuardedKeySpace extends ForwardingKeySpace {
    private final Function<byte[], List<WriteGuard>> guardsOf;

    public ValueGuardedKeySpace(KeySpace keys, Function<byte[], List<WriteGuard>> guardsOf) {
        super(keys);
        this.guardsOf = guardsOf;
    }

    @Override
    public Attempt put(String key, byte[] value, long expected, List<WriteGuard> guards) {
        return keys.put(key, value, expected, all(value, guards));
    }

    @Override
    public Creation create(String key, byte[] value, Version other, List<WriteGuard> guards) {
        return keys.create(key, value, other, all(value, guards));
    }

    @Override
    public Attempt delete(String key, long expected, List<WriteGuard> guards) {
        return keys.delete(key, expected, guards);
    }

    private List<WriteGuard> all(byte[] value, List<WriteGuard> guards) {
        List<WriteGuard> more = guardsOf.apply(value);
        return more.isEmpty() ? guards : Stream.concat(guards.stream(), more.stream()).toList();
    }
}
