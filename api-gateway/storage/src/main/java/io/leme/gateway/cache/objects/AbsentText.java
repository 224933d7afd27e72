package io.leme.gateway.cache.objects;

import io.leme.machinery.codec.compact.IndirectText;
import java.util.function.Supplier;

/// Stands in for the text of an object after its eviction from the cache.
///
/// @param source reads it from the store
@SuppressWarnings("ArrayRecordComponent") // Nobody compares texts.
record AbsentText(int length, byte[] labels, Supplier<byte[]> source) implements IndirectText {
    @Override
    public byte[] read() {
        return source.get();
    }

    @Override
    public int heldBytes() {
        return labels.length;
    }

    @Override
    public boolean isInMemory() {
        return false;
    }
}
