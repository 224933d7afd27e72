package io.leme.gateway.kind.network.allocation;

import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// The indexes of a range in two bands. The lower, static one is for values that users choose, and
/// is given out only when the dynamic one is full.
///
/// @param size of the whole range
/// @param staticSize less than `size`
record Bands(long size, long staticSize) {
    private static final int MIN_STATIC = 16;

    /// As in kube-apiserver, a range of up to 16 values has no static band.
    static long staticSize(long size, int divisor, int max) {
        return size <= MIN_STATIC ? 0 : Math.clamp(size / divisor, MIN_STATIC, max);
    }

    long anyDynamic(RandomGenerator random) {
        return random.nextLong(staticSize, size);
    }

    /// All indexes, those of the dynamic band first; each band begins anywhere.
    LongStream scan(RandomGenerator random) {
        return LongStream.concat(
                rotated(staticSize, size - staticSize, random), rotated(0, staticSize, random));
    }

    private static LongStream rotated(long first, long count, RandomGenerator random) {
        long start = count == 0 ? 0 : random.nextLong(count);
        return LongStream.range(0, count).map(step -> first + (start + step) % count);
    }
}
