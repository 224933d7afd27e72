package io.leme.gateway.http.gzip;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// Divides bytes into literals and matches, greedily.
///
/// An object of a list mostly repeats the one before it. So the distance of the last long match is
/// tried first, and then the last place with the same six bytes, or better with the same 24. The
/// tables only propose: every match is compared.
///
/// Threads: one.
final class MatchFinder {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;
    private static final int SHORT_BYTES = 6;
    private static final int LONG_BYTES = 3 * Long.BYTES;
    private static final int LONG_MATCH_BYTES = 128;

    /// Within a long match, places this far apart are recorded.
    private static final int RECORDING_STEP = 37;

    /// After so many bytes without a match, the search takes larger steps. They depend on the
    /// content, so that the search of a repeat soon stops at the same places.
    private static final int PATIENCE_BYTES = 48;

    /// The low 16 bits of places in the stream, which is enough for every distance.
    private final char[] shortPlaces;

    private final char[] longPlaces;
    private final int shift;

    /// The place in the stream of the first byte of the window.
    private int origin;

    private int longDistance;

    MatchFinder(int windowBytes) {
        int slots = Math.clamp(Integer.highestOneBit(windowBytes) / 2, 256, 8192);
        shortPlaces = new char[slots];
        longPlaces = new char[slots];
        shift = Long.SIZE - Integer.numberOfTrailingZeros(slots);
    }

    /// Notes that so many bytes were removed from the beginning of the window.
    void slide(int bytes) {
        origin += bytes;
    }

    /// Writes a part of the window, which may refer to all before it.
    void write(byte[] window, int from, int to, DeflateBlocks out) {
        int written = from;
        int at = from;
        while (at <= to - LONG_BYTES) {
            int distance = distance(window, at);
            if (distance == 0) {
                at += at - written < PATIENCE_BYTES ? 1 : 1 + (window[at] & 0xf);
                continue;
            }
            int end = matchEnd(window, at, to, distance);
            while (at > written && at > distance && window[at - 1] == window[at - 1 - distance]) {
                at--;
            }
            out.literals(window, written, at);
            out.match(end - at, distance);
            if (end - at >= LONG_MATCH_BYTES) {
                longDistance = distance;
                record(window, at, end);
            }
            at = end;
            written = end;
        }
        out.literals(window, written, to);
    }

    /// The distance to an earlier place that begins with the same six bytes; 0 if none is known.
    private int distance(byte[] window, int at) {
        long word = word(window, at);
        int near = replace(shortPlaces, (word << Short.SIZE) * MULTIPLIER, at);
        if (isInWindow(longDistance, at) && repeatsLong(window, at, longDistance)) {
            return longDistance;
        }
        if (!isInWindow(near, at) || (word ^ word(window, at - near)) << Short.SIZE != 0) {
            return 0;
        }
        int far = replace(longPlaces, longHash(window, at), at);
        return isInWindow(far, at) && repeatsLong(window, at, far) ? far : near;
    }

    /// Records a place, and returns the distance to the one that had its slot.
    private int replace(char[] places, long hash, int at) {
        int slot = (int) (hash >>> shift);
        int distance = (char) (origin + at - places[slot]);
        places[slot] = (char) (origin + at);
        return distance;
    }

    private void record(byte[] window, int from, int to) {
        for (int at = from + 1; at <= to - LONG_BYTES; at += RECORDING_STEP) {
            longPlaces[(int) (longHash(window, at) >>> shift)] = (char) (origin + at);
        }
    }

    private static boolean isInWindow(int distance, int at) {
        return distance > 0 && distance <= Math.min(at, DeflateBlocks.FARTHEST_MATCH);
    }

    private static boolean repeatsLong(byte[] window, int at, int distance) {
        return word(window, at) == word(window, at - distance)
                && word(window, at + 8) == word(window, at + 8 - distance)
                && word(window, at + 16) == word(window, at + 16 - distance);
    }

    private static int matchEnd(byte[] window, int at, int to, int distance) {
        int from = at + SHORT_BYTES;
        int mismatch = Arrays.mismatch(window, from, to, window, from - distance, to - distance);
        return mismatch < 0 ? to : from + mismatch;
    }

    private static long longHash(byte[] window, int at) {
        return (word(window, at)
                        + Long.rotateLeft(word(window, at + 8), 21)
                        + Long.rotateLeft(word(window, at + 16), 42))
                * MULTIPLIER;
    }

    private static long word(byte[] window, int at) {
        return (long) WORDS.get(window, at);
    }
}
