package io.leme.store.ratis.replication;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Lineage;
import io.leme.store.consensus.LogPosition;
import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.ScriptedLeader;
import io.leme.store.ratis.ScriptedLeader.Entry;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.peer.PeerTraffic;
import io.leme.store.ratis.transport.OutboundMessage;
import io.leme.store.ratis.transport.PeerEventLoop;
import io.leme.store.ratis.transport.PeerStream;
import io.leme.store.ratis.transport.StreamException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a follower does when it is told that an entry is committed.
@Tag("cluster")
class CommitNotifierTest {
    @TempDir Path directory;

    @AutoClose private final PeerEventLoop loop = new PeerEventLoop(Duration.ZERO);

    @Test
    void aFollowerCommitsTheVeryEntryThatItWasToldOfAndAllBefore() throws IOException {
        try (Cluster cluster = Cluster.start(directory, 3);
                ScriptedLeader leader = new ScriptedLeader(cluster, 2, 1)) {
            LeaderView follower = cluster.node(1).log().leadership();
            var before = cluster.leader();
            get(before.submit("before"));
            LeaderView first = before.log().leadership();
            TermIndex last = TermIndex.valueOf(first.term(), first.committedIndex());
            Cluster.eventually(
                    "it has all entries", () -> follower.committedIndex() >= last.getIndex());
            cluster.isolate(1);
            assertThat(get(leader.append(last, 3, Entry.GOOD, 1).getFirst()))
                    .isEqualTo(AppendResult.SUCCESS);
            TermIndex second = leader.after(last, 2);
            var channels =
                    new PeerChannels(
                            cluster.settings(2), loop, new PeerTraffic(), () -> Lineage.NONE);
            channels.setAddress(
                    new RatisSettings.Member(1, new Address("127.0.0.1", cluster.port(1))));
            CommitNotifier notices = channels.newNotifier(1);

            tell(notices, second.getTerm() - 1, second.getIndex() + 1);
            tell(notices, second.getTerm(), second.getIndex() + 5);
            assertThat(follower.committedIndex()).isEqualTo(last.getIndex());
            tell(notices, second.getTerm(), second.getIndex());

            Cluster.eventually("it commits", () -> follower.committedIndex() > last.getIndex());
            assertThat(follower.committedIndex()).isEqualTo(second.getIndex());
            notices.close();
        }
    }

    /// A new member gets entries before its address is known here, and whoever applies them tells
    /// of commits: that must not fail.
    @Test
    void aMemberThatNobodyKnowsYetIsToldLater() {
        ManualTicker ticker = new ManualTicker();
        AtomicInteger asked = new AtomicInteger();
        NoticeSender notices =
                new NoticeSender(
                        replies -> {
                            asked.incrementAndGet();
                            return PeerStream.failed(
                                    loop,
                                    replies,
                                    new StreamException(GrpcCode.UNAVAILABLE, "unknown"));
                        },
                        _ -> OutboundMessage.of(),
                        ticker,
                        false);

        assertThat(notices.send(new LogPosition(1, 1))).isFalse();
        assertThat(notices.send(new LogPosition(1, 2))).isFalse();
        assertThat(asked).as("not at every commit").hasValue(1);
        ticker.advance(Duration.ofSeconds(1));
        assertThat(notices.send(new LogPosition(1, 3))).isFalse();
        assertThat(asked).hasValue(2);
    }

    private static void tell(CommitNotifier notices, long term, long index) {
        Cluster.eventually("it is told", () -> notices.committed(new LogPosition(term, index)));
    }
}
