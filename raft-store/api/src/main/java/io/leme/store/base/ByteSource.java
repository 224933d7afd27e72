package io.leme.store.base;

/// Immutable bytes that need not be in one array, for a receiver that copies them anyway.
public sealed interface ByteSource permits Bytes, ByteSource.Concatenation {
    int length();

    void copyTo(byte[] target, int at);

    /// May copy the bytes on each call.
    Bytes toBytes();

    /// Two byte strings, one after the other.
    record Concatenation(Bytes head, Bytes tail) implements ByteSource {
        @Override
        public int length() {
            return head.length() + tail.length();
        }

        @Override
        public void copyTo(byte[] target, int at) {
            head.copyTo(target, at);
            tail.copyTo(target, at + head.length());
        }

        @Override
        public Bytes toBytes() {
            byte[] joined = new byte[length()];
            copyTo(joined, 0);
            return Bytes.wrap(joined);
        }
    }
}
