package io.leme.store.ratis.log;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.impl.RatisInternals;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Turns the log of a member that does not run into that of a cluster of one: [#replay] moves all
/// entries into the state, and [#restartAfter] begins an empty log after it. Both may be repeated
/// after a crash.
public final class LogReset {
    private static final Logger LOG = LoggerFactory.getLogger(LogReset.class);

    private final RatisSettings settings;

    public LogReset(RatisSettings settings) {
        this.settings = settings;
    }

    /// Checks the log as a usual start does. Has to be called first.
    ///
    /// @throws UnusableLogException when the log is another member's or damaged
    public void inspect(ReplicatedState state) throws IOException {
        RatisInternals.check();
        LogDirectoryOwner.claim(settings, state.applied());
        new LogInspection(settings, state.durable()).run();
    }

    /// Applies all entries, also those that this member does not know to be committed: the leader
    /// may have acknowledged them.
    ///
    /// @return a position above all entries that this member has seen, in the next generation of
    ///   terms ([Generations])
    public LogPosition replay(ReplicatedState state) throws IOException {
        for (LogSegmentPath segment : segments()) {
            long before = state.applied().index();
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    SizeInBytes.valueOf(RatisSettings.MAX_ENTRY_BYTES),
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entry -> apply(entry, state));
            if (state.applied().index() > before) {
                LOG.info("applied the log up to entry {}", state.applied().index());
            }
        }
        LogPosition last = state.flush();
        AppliedMarker.open(settings.directory()).forgetSynced();
        long term = Math.max(last.term(), MetadataFile.readTerm(settings.segments()));
        // Never entry 0, with which a new member would not have to fetch the state.
        return new LogPosition(Generations.next(term), Math.max(1, last.index() + 1));
    }

    /// Deletes the entries, and leaves this member as the only one of Raft's configuration.
    ///
    /// @param entry the result of [#replay], which the state has reached durably
    /// @param self the address at which later members reach this one
    /// @param former members whose calls are refused from now on
    public void restartAfter(LogPosition entry, Address self, Set<Long> former) throws IOException {
        FormerMembers.write(settings.directory(), former);
        HistoryMarker.delete(settings.directory());
        Path segments = Files.createDirectories(settings.segments());
        MetadataFile.writeVote(segments, RaftStorageMetadata.valueOf(entry.term(), null));
        MetadataFile.CONFIGURATION.write(segments, configuration(entry, self).toByteArray());
        for (Path directory :
                List.of(settings.segments(), groupDirectory(), settings.directory())) {
            DurableFiles.force(directory);
        }
        new LogInspection(settings, entry).run();
    }

    private static void apply(LogEntryProto entry, ReplicatedState state) {
        var position = new LogPosition(entry.getTerm(), entry.getIndex());
        if (entry.hasStateMachineLogEntry()) {
            state.apply(
                    position, entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        } else {
            state.advance(position);
        }
    }

    private LogEntryProto configuration(LogPosition entry, Address self) {
        RaftPeer peer =
                RaftPeer.newBuilder()
                        .setId(PeerIds.peer(settings.self()))
                        .setAddress(self.toString())
                        .build();
        return LogEntryProto.newBuilder()
                .setTerm(entry.term())
                .setIndex(entry.index())
                .setConfigurationEntry(
                        RaftConfigurationProto.newBuilder().addPeers(peer.getRaftPeerProto()))
                .build();
    }

    private List<LogSegmentPath> segments() throws IOException {
        return Segment.children(settings.segments()).stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
    }

    private Path groupDirectory() {
        return Objects.requireNonNull(settings.segments().getParent());
    }
}
