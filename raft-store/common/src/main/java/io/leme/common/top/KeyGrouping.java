package io.leme.common.top;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Decides under which prefix a key is counted.
///
/// That is the key up to its last slash, but at most `depth` segments after `prefix`. So
/// `/registry/pods/shop/web` counts under `/registry/pods/shop/`. In a key without slashes, colons
/// separate the segments. A key with no separator after `prefix` is its own group.
///
/// @param prefix other keys are not counted
public record KeyGrouping(String prefix, int depth) {
    /// Keys are cut to this length before they are grouped.
    public static final int MAX_KEY_BYTES = 256;

    /// Reaches the namespace in `/registry/GROUP/PLURAL/NAMESPACE/`.
    public static final int DEFAULT_DEPTH = 4;

    public static final int MAX_DEPTH = 16;

    /// @throws IllegalArgumentException with a message for the user
    public KeyGrouping {
        if (prefix.length() > MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "prefix must have at most " + MAX_KEY_BYTES + " bytes");
        }
        if (depth < 1 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException("depth must be from 1 to " + MAX_DEPTH);
        }
    }

    /// The first bytes of a key, in the form of this package.
    public static String key(byte[] bytes) {
        return new String(
                bytes, 0, Math.min(bytes.length, MAX_KEY_BYTES), StandardCharsets.ISO_8859_1);
    }

    /// The inverse of [#key].
    public static byte[] bytes(String key) {
        return key.getBytes(StandardCharsets.ISO_8859_1);
    }

    /// The longest prefix of all keys in a range, by which the range is counted like a key.
    ///
    /// @param end as in etcd: empty for the key `from` alone, a zero byte for no bound
    public static String commonPrefix(String from, String end) {
        if (end.equals("\0")) {
            return "";
        }
        int shared = 0;
        int shorter = Math.min(from.length(), end.length());
        while (shared < shorter && from.charAt(shared) == end.charAt(shared)) {
            shared++;
        }
        boolean endsPrefix =
                shared < shorter
                        && shared == end.length() - 1
                        && from.charAt(shared) + 1 == end.charAt(shared);
        return end.isEmpty() ? from : from.substring(0, endsPrefix ? shared + 1 : shared);
    }

    /// Empty if the key is not counted.
    public Optional<String> groupOf(String wholeKey) {
        if (!wholeKey.startsWith(prefix)) {
            return Optional.empty();
        }
        String key = wholeKey.substring(0, Math.min(wholeKey.length(), MAX_KEY_BYTES));
        char separator = key.indexOf('/') >= 0 ? '/' : ':';
        int end = prefix.length();
        for (int segments = 0; segments < depth; segments++) {
            // A separator at the start of a segment belongs to it.
            int next = key.indexOf(separator, end + 1);
            if (next < 0) {
                break;
            }
            end = next + 1;
        }
        return Optional.of(end == prefix.length() ? key : key.substring(0, end));
    }
}
