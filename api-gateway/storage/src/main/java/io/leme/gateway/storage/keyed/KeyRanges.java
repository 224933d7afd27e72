package io.leme.gateway.storage.keyed;

/// Computes ranges of text keys.
public final class KeyRanges {
    private KeyRanges() {}

    /// The first key after all keys with this prefix. Keys are ASCII, so the last character can be
    /// incremented.
    public static String endOfPrefix(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }
}
