package io.leme.store.ratis.checkpoint;

import io.leme.common.file.DurableFiles;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ReadIndex;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Member;
import io.leme.store.ratis.log.LogRepair;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerReply;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.transport.PeerEventLoop;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.util.function.CheckedFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The other members, as a damaged member calls them before it opens its log.
///
/// A *confirmed* answer follows a linearizable read. The caller's peer port is closed, so it proves
/// that the others have a leader and a quorum without it, and with them all that is committed. Only
/// a member that gives up entries needs that. Every state holds committed entries alone, so any
/// will do that the caller's log continues.
///
/// Test: `SelfRepairTest`.
///
/// Threads: one.
public final class RepairSource implements AutoCloseable {
    /// Kind of the peer call, which earlier releases do not answer.
    public static final byte KIND = 8;

    private static final Logger LOG = LoggerFactory.getLogger(RepairSource.class);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

    /// The payloads of the call. Earlier releases confirm each answer.
    private static final byte[] CONFIRMED = {};

    private static final byte[] AT_ONCE = {1};

    private final RatisSettings settings;
    private final LogRepair log;
    private final List<Member> others;
    private final PeerEventLoop loop;
    private final PeerChannels channels;
    private final CheckpointFetch checkpoints;

    /// @param others a member may be listed with several addresses
    /// @param lineage of the damaged state, which members of another past refuse
    public RepairSource(RatisSettings settings, List<Member> others, Lineage lineage)
            throws IOException {
        this.settings = settings;
        this.others = others;
        log = new LogRepair(settings);
        loop = new PeerEventLoop(Duration.ofMillis(settings.timing().electionMillis()));

        channels = new PeerChannels(settings, loop, new PeerTraffic(), () -> lineage);
        checkpoints = new CheckpointFetch(channels, settings.incoming(), loop.ticker());
        for (Runnable check : List.<Runnable>of(channels::check, checkpoints::check)) {
            var _ = loop.timer().scheduleWithFixedDelay(check, 0, 100, TimeUnit.MILLISECONDS);
        }
    }

    /// A reply: whether the member leads (1 byte), its term and its applied index (8 bytes each),
    /// and the last configuration in its log.
    private record Answer(boolean leads, long term, long applied, LogEntryProto configuration) {
        byte[] encode() {
            byte[] entry = configuration.toByteArray();
            return ByteBuffer.allocate(1 + 2 * Long.BYTES + entry.length)
                    .put((byte) (leads ? 1 : 0))
                    .putLong(term)
                    .putLong(applied)
                    .put(entry)
                    .array();
        }

        static Answer decode(byte[] reply) throws IOException {
            ByteBuffer in = ByteBuffer.wrap(reply);
            return new Answer(
                    in.get() != 0, in.getLong(), in.getLong(), LogEntryProto.parseFrom(in));
        }
    }

    /// The serving side of the call.
    public static CompletableFuture<byte[]> answer(
            byte[] payload, ReadIndex reads, RaftServer.Division division) {
        CompletableFuture<?> confirmation =
                payload.length == 0 ? reads.await() : CompletableFuture.completedFuture(null);
        return confirmation.thenApply(_ -> {
            RaftConfiguration members = division.getRaftConf();
            return new Answer(
                            division.getInfo().isLeader(),
                            division.getInfo().getCurrentTerm(),
                            division.getStateMachine().getLastAppliedTermIndex().getIndex(),
                            LogProtoUtils.toLogEntryProto(
                                    members, null, members.getLogEntryIndex()))
                    .encode();
        });
    }

    /// Asks each of the others once for a quorum.
    public Optional<Member> findQuorum() {
        return find(others, this::askConfirmed);
    }

    /// Asks each of the others once for a state that fits this member's log.
    ///
    /// @param failed the sources of failed copies, in order, which are chosen only for lack of
    ///   others
    public Optional<Member> findState(List<Member> failed) {
        List<Member> untried = others.stream().filter(other -> !failed.contains(other)).toList();
        return find(untried, this::askForState).or(() -> find(failed, this::askForState));
    }

    /// Prefers the leader, because it keeps its log for a member that fetches its state.
    private static Optional<Member> find(
            List<Member> members, CheckedFunction<Member, Answer, IOException> ask) {
        Optional<Member> follower = Optional.empty();
        for (Member other : members) {
            try {
                if (ask.apply(other).leads) {
                    return Optional.of(other);
                }
                follower = Optional.of(other);
            } catch (IOException failure) {
                LOG.debug("{} cannot help: {}", other.address(), failure.getMessage());
            }
        }
        return follower;
    }

    /// The present term of a member that has a quorum.
    public long termOf(Member source) throws IOException {
        return askConfirmed(source).term;
    }

    /// Fetches the present state of `source`, and prepares this member's log for it.
    ///
    /// @param verify throws if the checkpoint in a directory is damaged
    /// @param install moves the verified checkpoint into place
    public void fetch(Member source, Consumer<Path> verify, Consumer<Path> install)
            throws IOException {
        Path fetched = settings.incoming().resolveSibling("repair.incoming");
        try {
            Answer before = askForState(source);
            LogPosition position =
                    await(
                            checkpoints.fetch(
                                    source.id(),
                                    List.of(),
                                    before.applied,
                                    copy -> move(copy, fetched)));
            verify.accept(fetched);
            LogEntryProto after = ask(source, AT_ONCE).configuration;
            // Each election writes the same members again, which must not cost the copy.
            boolean same =
                    after.getConfigurationEntry()
                            .equals(before.configuration.getConfigurationEntry());
            log.prepareFor(
                    position,
                    same && after.getIndex() > position.index() ? before.configuration : after);
            install.accept(fetched);
        } finally {
            DurableFiles.remove(fetched);
        }
    }

    private static CompletableFuture<Void> move(Path from, Path to) {
        try {
            DurableFiles.remove(to);
            Files.move(from, to);
            return CompletableFuture.completedFuture(null);
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /// A member that has applied less than this one may only be waiting for its vote. But one that
    /// is behind although it has a quorum belongs to another past.
    private Answer askForState(Member other) throws IOException {
        Answer now = ask(other, AT_ONCE);
        boolean fits = log.canFollow(now.term, now.applied);
        if (fits && log.isContinuedBy(now.term, now.applied)) {
            return now;
        }
        Answer confirmed;
        try {
            confirmed = ask(other, CONFIRMED);
        } catch (IOException noQuorum) {
            if (fits) {
                return now;
            }
            throw noQuorum;
        }
        return requireContinued(confirmed);
    }

    private Answer askConfirmed(Member other) throws IOException {
        return requireContinued(ask(other, CONFIRMED));
    }

    private Answer requireContinued(Answer answer) throws IOException {
        if (!log.isContinuedBy(answer.term, answer.applied)) {
            throw new IOException("it lacks entries that this member has applied");
        }
        return answer;
    }

    private Answer ask(Member other, byte[] payload) throws IOException {
        channels.setAddress(other);
        var reply = channels.call(other.id(), KIND, payload, CALL_TIMEOUT);
        Answer answer = Answer.decode(await(reply.thenApply(PeerReply::unwrap)));
        RaftConfiguration members = LogProtoUtils.toRaftConfiguration(answer.configuration);
        if (members.getPeer(
                        PeerIds.peer(settings.self()), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                == null) {
            throw new IOException("this member is not in its configuration");
        }
        return answer;
    }

    private static <T> T await(CompletableFuture<T> call) throws IOException {
        try {
            return call.join();
        } catch (CompletionException failure) {
            throw new IOException(StoreErrorException.causeOf(failure).getMessage(), failure);
        }
    }

    @Override
    public void close() {
        channels.close();
        loop.close();
    }
}
