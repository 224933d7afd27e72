package io.leme.store.watch;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Tells whether a set of keys may have one in a range, with a few bytes for each key. It never
/// denies a key that is there.
///
/// It keeps the bounds of a few clusters of similar keys, which exclude the ranges between them.
/// Within a cluster it has the hash of each key, and of each prefix that ends with a slash.
final class KeySummary {
    private static final int MAX_CLUSTERS = 8;
    private static final int OBJECT_BYTES = 56;
    private static final int FNV_BASIS = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private final List<Cluster> clusters = new ArrayList<>();
    private final int[] sortedHashes;

    private record Cluster(Bytes first, Bytes last) {
        boolean overlaps(KeyInterval range) {
            return range.from().compareTo(first) < 0
                    ? range.contains(first)
                    : range.from().compareTo(last) <= 0;
        }
    }

    /// A range, prepared for many summaries.
    ///
    /// @param hash of its single key, or of the prefix up to a slash that all its keys have
    record Probe(KeyInterval range, int hash) {
        static Probe of(KeyInterval range) {
            Bytes from = range.from();
            int length = range.isSingle() ? from.length() : directoryLength(range);
            int hash = FNV_BASIS;
            for (int i = 0; i < length; i++) {
                hash = extend(hash, from.at(i));
            }
            return new Probe(range, hash);
        }

        private static int directoryLength(KeyInterval range) {
            if (range.isOpenEnded()) {
                return 0;
            }
            Bytes from = range.from();
            boolean isPrefix = range.equals(KeyInterval.ofPrefix(from));
            int length = isPrefix ? from.length() : commonLength(from, range.end());
            while (length > 0 && from.at(length - 1) != '/') {
                length--;
            }
            return length;
        }
    }

    KeySummary(List<Bytes> keys) {
        List<Bytes> sorted = keys.stream().sorted().distinct().toList();
        int[] common = new int[sorted.size()];
        IntStream.Builder hashes = IntStream.builder().add(FNV_BASIS);
        for (int i = 0; i < common.length; i++) {
            common[i] = i == 0 ? 0 : commonLength(sorted.get(i - 1), sorted.get(i));
            addHashes(sorted.get(i), common[i], hashes);
        }
        sortedHashes = hashes.build().sorted().toArray();

        // Clusters are divided where neighbouring keys have the least in common.
        int similar =
                IntStream.of(common)
                        .sorted()
                        .skip(MAX_CLUSTERS)
                        .findFirst()
                        .orElse(Integer.MAX_VALUE);
        int first = 0;
        for (int next = 1; next <= common.length; next++) {
            if (next == common.length || common[next] < similar) {
                clusters.add(new Cluster(sorted.get(first), sorted.get(next - 1)));
                first = next;
            }
        }
    }

    /// Returns the hashes of the keys and their prefixes. Only a probe with one of them can match.
    Iterable<Integer> hashes() {
        return () -> Arrays.stream(sortedHashes).iterator();
    }

    int hashCount() {
        return sortedHashes.length;
    }

    boolean mayOverlap(Probe probe) {
        if (Arrays.binarySearch(sortedHashes, probe.hash) < 0) {
            return false;
        }
        return clusters.stream().anyMatch(cluster -> cluster.overlaps(probe.range));
    }

    /// Returns the approximate heap size of this summary, including its entry in an index.
    long bytes() {
        long bytes = 4L * OBJECT_BYTES + (long) Integer.BYTES * sortedHashes.length;
        for (Cluster cluster : clusters) {
            bytes += 2L * OBJECT_BYTES + cluster.first.length() + cluster.last.length();
        }
        return bytes;
    }

    /// @param known the length up to which an earlier key has added the same prefixes
    private static void addHashes(Bytes key, int known, IntStream.Builder hashes) {
        int hash = FNV_BASIS;
        for (int i = 0; i < key.length(); i++) {
            hash = extend(hash, key.at(i));
            if (i >= known && key.at(i) == '/') {
                hashes.add(hash);
            }
        }
        hashes.add(hash);
    }

    private static int extend(int hash, byte next) {
        return (hash ^ next) * FNV_PRIME;
    }

    private static int commonLength(Bytes one, Bytes other) {
        int mismatch = Arrays.mismatch(one.unsafeArray(), other.unsafeArray());
        return mismatch < 0 ? one.length() : mismatch;
    }
}
