package io.leme.store.base;

import java.util.Arrays;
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

    /// The keys with a prefix, as etcd's clients request them and as roles are granted them.
    public static KeyInterval ofPrefix(Bytes prefix) {
        for (int last = prefix.length() - 1; last >= 0; last--) {
            if (prefix.at(last) != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix.unsafeArray(), last + 1);
                end[last]++;
                return new KeyInterval(prefix, Bytes.wrap(end));
            }
        }
        // No key is empty, so the lowest one is a zero byte.
        return new KeyInterval(prefix.isEmpty() ? prefix.successor() : prefix, OPEN_END);
    }
}
