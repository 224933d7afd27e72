package io.leme.store.service.cluster;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.ByteInput;
import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.consensus.PeerCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The newest description of the cluster that this member knows: from its own state, or from a
/// member that has applied more. It is kept in a file, and given to members that ask.
///
/// The state alone is not enough. After a crash it is behind until a leader says what is committed,
/// and that of a member that was away is behind until it has fetched a checkpoint. Both need the
/// present addresses first.
///
/// The file is the applied index (8 bytes), the [ClusterDescription], and a CRC-32C of both, which
/// earlier releases neither write nor read.
///
/// Threads: any.
public final class KnownCluster {
    private static final Logger LOG = LoggerFactory.getLogger(KnownCluster.class);
    private static final String FILE = "known-members";

    private final Path file;
    private final Members members;
    private final LongSupplier appliedIndex;
    private final Executor disk;
    private @Nullable Dated newest;

    /// @param index the entry up to which the describing member had applied the log
    private record Dated(long index, ClusterDescription cluster) {
        byte[] encode() {
            byte[] body = cluster.encode();
            return ByteBuffer.allocate(Long.BYTES + body.length).putLong(index).put(body).array();
        }

        static Dated decode(byte[] bytes) {
            long index = new ByteInput(Bytes.wrap(bytes)).fixed64();
            return new Dated(
                    index,
                    ClusterDescription.decode(Arrays.copyOfRange(bytes, Long.BYTES, bytes.length)));
        }
    }

    /// @param disk writes the file, one task after the other
    public KnownCluster(
            Path dataDirectory,
            Members members,
            LongSupplier appliedIndex,
            PeerCalls peers,
            Executor disk) {
        this.file = dataDirectory.resolve(FILE);
        this.members = members;
        this.appliedIndex = appliedIndex;
        this.disk = disk;
        newest = read(file);
        peers.serve(
                ClusterDescription.DESCRIBE,
                _ -> CompletableFuture.completedFuture(description().encode()));
    }

    /// Deletes the file of a member that begins a new cluster.
    public static void forget(Path dataDirectory) throws IOException {
        Files.deleteIfExists(dataDirectory.resolve(FILE));
        DurableFiles.sync(dataDirectory);
    }

    /// The peer URLs in the file of a member that does not run, by member; none if it is
    /// unreadable.
    public static Map<Long, List<String>> savedPeerUrls(Path dataDirectory) {
        Dated saved = read(dataDirectory.resolve(FILE));
        return saved == null ? Map.of() : saved.cluster().peerUrls();
    }

    ClusterDescription description() {
        return refresh().cluster();
    }

    /// Encodes the description for [#learn] of another member.
    byte[] encode() {
        return refresh().encode();
    }

    /// Ignores a description with a member that was removed. It is an old one, or one of the
    /// members that a forced new cluster has left behind, whose indexes mean nothing here.
    void learn(byte[] encoded) {
        Dated theirs = Dated.decode(encoded);
        if (theirs.cluster().peerUrls().keySet().stream().noneMatch(members::wasRemoved)) {
            var _ = keepNewer(theirs);
        }
    }

    private Dated refresh() {
        // The index first, so that the members are at least as new as it says.
        long index = appliedIndex.getAsLong();
        return keepNewer(new Dated(index, members.describe()));
    }

    private synchronized Dated keepNewer(Dated offered) {
        Dated known = newest;
        if (known != null && known.index() > offered.index()) {
            return known;
        }
        newest = offered;
        boolean changed = known == null || !known.cluster().equals(offered.cluster());
        // A cluster of one member does not need the file.
        if (changed && offered.index() >= 0 && offered.cluster().peerUrls().size() > 1) {
            disk.execute(() -> write(offered));
        }
        return offered;
    }

    /// A failure does not stop the member, because the state and the others know the same.
    private void write(Dated dated) {
        try {
            DurableFiles.write(file, withChecksum(dated.encode()));
        } catch (IOException failure) {
            LOG.warn("cannot write {}: {}", file, failure.toString());
        }
    }

    private static byte[] withChecksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return ByteBuffer.allocate(content.length + Integer.BYTES)
                .put(content)
                .putInt((int) crc.getValue())
                .array();
    }

    private static @Nullable Dated read(Path file) {
        try {
            if (!Files.exists(file)) {
                return null;
            }
            byte[] stored = Files.readAllBytes(file);
            Dated dated = Dated.decode(stored);
            byte[] content = dated.encode();
            if (stored.length > content.length && !Arrays.equals(stored, withChecksum(content))) {
                throw new IOException("it fails its checksum");
            }
            return dated;
        } catch (IOException | MalformedBytesException failure) {
            LOG.warn("{} is ignored: {}", file, failure.toString());
            return null;
        }
    }
}
