package io.leme.common.top;

/// A number of requests, events or keys, and their bytes. In a [Ranking] both are per second.
public record Amount(double count, double bytes) {
    public static final Amount ZERO = new Amount(0, 0);

    public Amount plus(Amount other) {
        return new Amount(count + other.count, bytes + other.bytes);
    }

    public Amount times(double factor) {
        return new Amount(count * factor, bytes * factor);
    }
}
