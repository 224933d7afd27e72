package io.leme.gateway.cel.schema;

/// The estimated size of a value: characters of a string, bytes, elements of a list or entries of a
/// map. Sums and products saturate at `Long.MAX_VALUE`.
public record SizeEstimate(long min, long max) {
    public static final SizeEstimate UNKNOWN = new SizeEstimate(0, Long.MAX_VALUE);

    public static SizeEstimate of(long number) {
        return new SizeEstimate(number, number);
    }

    public static SizeEstimate upTo(long max) {
        return new SizeEstimate(0, max);
    }

    public SizeEstimate plus(SizeEstimate other) {
        return new SizeEstimate(sum(min, other.min), sum(max, other.max));
    }

    public SizeEstimate times(SizeEstimate other) {
        return new SizeEstimate(product(min, other.min), product(max, other.max));
    }

    /// The smallest range that contains both.
    public SizeEstimate union(SizeEstimate other) {
        return new SizeEstimate(Math.min(min, other.min), Math.max(max, other.max));
    }

    /// The cost of traversing a value of maximum size.
    ///
    /// @param each cost of one element
    public long traversalCost(double each) {
        double cost = Math.ceil(max * each);
        return cost >= Long.MAX_VALUE ? Long.MAX_VALUE : (long) cost;
    }

    public static long sum(long first, long second) {
        return first > Long.MAX_VALUE - second ? Long.MAX_VALUE : first + second;
    }

    public static long product(long first, long second) {
        return second != 0 && first > Long.MAX_VALUE / second ? Long.MAX_VALUE : first * second;
    }
}
