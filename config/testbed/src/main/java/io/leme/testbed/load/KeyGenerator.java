package io.leme.testbed.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.leme.wire.rpc.PutRequest;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/// Generates the keys and values of a run.
///
/// There are `count` keys, `prefix` and 12 digits each, in a pseudo-random order that is the same
/// in every run. Values have `valueBytes` random bytes, so that they can't be compressed.
/// [#ofObjects] differs in both.
public final class KeyGenerator {
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private static final int DIGITS = 12;

    /// Size of the random bytes from which different values are cut: far above the window of a
    /// compressor.
    private static final int POOL_BYTES = 16 << 20;

    /// Text that alternates with [#RANDOM_RUN_BYTES] random bytes in the values of objects.
    private static final byte[] FIELD_NAMES =
            "\"},{\"resourceVersion\":\"".getBytes(StandardCharsets.UTF_8);

    private static final int RANDOM_RUN_BYTES = 18;
    private static final int MAX_EDITED_BYTES = 100;

    private final boolean inTurn;
    private final byte[] prefixBytes;
    private final int count;
    private final int valueBytes;
    private final ByteString pool;

    /// With the same value for all keys.
    public KeyGenerator(String prefix, int count, int valueBytes) {
        this(prefix, count, valueBytes, randomBytes(valueBytes), false);
    }

    private KeyGenerator(String prefix, int count, int valueBytes, byte[] pool, boolean inTurn) {
        if (count < 1) {
            throw new IllegalArgumentException("at least one key is required");
        }
        this.prefixBytes = prefix.getBytes(StandardCharsets.UTF_8);
        this.count = count;
        this.valueBytes = valueBytes;
        this.pool = UnsafeByteOperations.unsafeWrap(pool);
        this.inTurn = inTurn;
    }

    private static byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    /// With different values, so that several values together can't be compressed either.
    public static KeyGenerator withDifferentValues(String prefix, int count, int valueBytes) {
        return new KeyGenerator(prefix, count, valueBytes, randomBytes(POOL_BYTES), false);
    }

    /// With different values that compress to about a half, as objects of Kubernetes do. The keys
    /// come in turn, so that concurrent updates do not conflict.
    public static KeyGenerator ofObjects(String prefix, int count, int valueBytes) {
        byte[] pool = randomBytes(POOL_BYTES);
        int period = FIELD_NAMES.length + RANDOM_RUN_BYTES;
        for (int at = 0; at + period <= pool.length; at += period) {
            System.arraycopy(FIELD_NAMES, 0, pool, at, FIELD_NAMES.length);
        }
        return new KeyGenerator(prefix, count, valueBytes, pool, true);
    }

    public ByteString prefix() {
        return ByteString.copyFrom(prefixBytes);
    }

    public int count() {
        return count;
    }

    public ByteString key(long sequence) {
        return at(number(sequence));
    }

    /// The key number for request number `sequence`: 0 to `count` - 1.
    public int number(long sequence) {
        long mixed = inTurn ? sequence : (sequence * MULTIPLIER) >>> 1;
        return (int) (mixed % count);
    }

    /// The key with this number. Formats the digits itself, because the cost of `String.format` for
    /// every request would distort the measurement.
    public ByteString at(int number) {
        byte[] key = Arrays.copyOf(prefixBytes, prefixBytes.length + DIGITS);
        int rest = number;
        for (int i = key.length - 1; i >= prefixBytes.length; i--) {
            key[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
        return UnsafeByteOperations.unsafeWrap(key);
    }

    /// The key's own value with two short parts replaced, as by an update of a pod's status.
    public ByteString editedValue(long sequence) {
        ByteString own = value(number(sequence));
        ByteString other = value(sequence);
        int edited = Math.min(MAX_EDITED_BYTES, valueBytes / 10);
        int first = valueBytes / 4;
        return own.substring(0, first)
                .concat(other.substring(0, edited))
                .concat(own.substring(first + edited, valueBytes - edited))
                .concat(other.substring(valueBytes - edited));
    }

    /// The put with that number.
    public PutRequest put(long sequence) {
        return PutRequest.newBuilder().setKey(key(sequence)).setValue(value(sequence)).build();
    }

    /// The value for request number `sequence`.
    public ByteString value(long sequence) {
        int places = pool.size() - valueBytes;
        if (places == 0) {
            return pool;
        }
        int from = (int) (((sequence * MULTIPLIER) >>> 1) % places);
        return pool.substring(from, from + valueBytes);
    }
}
