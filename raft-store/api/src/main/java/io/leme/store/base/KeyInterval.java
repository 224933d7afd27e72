package io.leme.store.base;

import java.util.Optional;

/// The keys `[from, end)` in etcd's notation: an empty `end` stands for the single key `from`, an
/// `end` of one zero byte for all keys from `from` on, and an `end` at or below `from` for an empty
/// range.
public record KeyInterval(Bytes from, Bytes end) {
    /// The `end` that stands for "no upper bound".
    public static final Bytes OPEN_END = Bytes.wrap(new byte[] {0});

    public static final KeyInterval EVERYTHING = new KeyInterval(Bytes.EMPTY, OPEN_END);

    public static KeyInterval single(Bytes key) {
        return new KeyInterval(key, Bytes.EMPTY);
    }

    public boolean isSingle() {
        return end.isEmpty();
    }

    public boolean isOpenEnded() {
        return end.equals(OPEN_END);
    }

    /// True when no key can be in the range.
    public boolean isEmpty() {
        return !isSingle() && !isOpenEnded() && from.compareTo(end) >= 0;
    }

    public boolean contains(Bytes key) {
        if (isSingle()) {
            return key.equals(from);
        }
        return key.compareTo(from) >= 0 && (isOpenEnded() || key.compareTo(end) < 0);
    }

    /// The first key above the range; empty when the range has no upper bound.
    public Optional<Bytes> upperBound() {
        if (isOpenEnded()) {
            return Optional.empty();
        }
        return Optional.of(isSingle() ? from.successor() : end);
    }
}
