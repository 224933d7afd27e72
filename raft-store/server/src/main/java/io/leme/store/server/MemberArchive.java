package io.leme.store.server;

import io.leme.store.apply.Applier;
import io.leme.store.archive.bucket.Bucket;
import io.leme.store.archive.bucket.Buckets;
import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.format.PieceCipher;
import io.leme.store.archive.format.Pieces;
import io.leme.store.archive.writer.ArchivePolicy;
import io.leme.store.archive.writer.Archiver;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Ticker;
import io.leme.store.config.ArchiveSettings;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.consensus.Proposer;
import io.leme.store.ratis.RatisNode;
import io.leme.store.telemetry.Metrics;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The archive of a member. It is opened before the member joins its cluster, so that a wrong flag
/// stops the start at once, and started when the log runs.
public final class MemberArchive implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberArchive.class);

    private static final Duration LAST_ROUND = Duration.ofSeconds(2);

    private final ArchiveSettings settings;
    private final long clusterId;
    private final boolean follows;
    private final PieceCipher cipher;
    private final Bucket bucket;

    /// Does not call the bucket: a member starts while that can't be reached.
    ///
    /// @param follows whether the member has `--follow`
    /// @throws InvalidSettingsException for a malformed URL or a key that can't be used
    public MemberArchive(ArchiveSettings settings, long clusterId, boolean follows) {
        this.settings = settings;
        this.clusterId = clusterId;
        this.follows = follows;
        this.cipher = settings.keyFile().map(MemberArchive::cipher).orElse(PieceCipher.NONE);
        try {
            Pieces.requireCompression();
            this.bucket = Buckets.openFailingFast(settings.url());
        } catch (IOException | IllegalArgumentException unusable) {
            throw new InvalidSettingsException("--archive-url: " + unusable.getMessage());
        }
    }

    private static PieceCipher cipher(Path keyFile) {
        try {
            return ArchiveKeys.read(keyFile);
        } catch (IOException unusable) {
            throw new InvalidSettingsException("--archive-key-file: " + unusable.getMessage());
        }
    }

    /// Archives until the result is closed, which has to precede the closing of the log.
    ///
    /// @param clock the cluster's time, which log entries have too
    /// @param root the data directory
    public Archiver start(
            RatisNode node,
            Applier state,
            Proposer proposer,
            InstantSource clock,
            Path root,
            Metrics metrics) {
        var source =
                new ArchivedMember(
                        clusterId,
                        follows,
                        node,
                        state,
                        proposer,
                        root.resolve("archive.outgoing"));
        var policy =
                new ArchivePolicy(
                        settings.retention(),
                        settings.baseInterval(),
                        StoreBudget.ofHeap().logSegmentBytes() / 2,
                        LAST_ROUND);
        var archiver =
                new Archiver(
                        source, bucket, cipher, policy, clock, new SecureRandom(), Ticker.SYSTEM);
        archiver.progress().register(metrics);
        LOG.info(
                "archive: in {}, {}",
                bucket,
                settings.keyFile().isPresent() ? "encrypted" : "not encrypted");
        archiver.start();
        return archiver;
    }

    @Override
    public void close() {
        bucket.close();
    }
}
