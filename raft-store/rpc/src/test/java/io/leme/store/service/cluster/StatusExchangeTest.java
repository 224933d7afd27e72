package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatusExchangeTest {
    @TempDir Path directory;

    private final DirectCalls calls = new DirectCalls();

    private final class Node {
        final ListedMembership log = new ListedMembership();
        final KnownCluster known;
        final StatusExchange exchange;

        /// @param url that of member 2, as the state has it at `index`
        Node(long id, long index, String url, Set<Long> removed) throws IOException {
            var registry =
                    new MemberRegistry(
                            List.of(
                                    record(1, "http://a:1"),
                                    record(2, url),
                                    record(3, "http://c:3"),
                                    record(4, "http://d:4")),
                            removed);
            var leadership = new AppointedLeadership(id, 1);
            Members members =
                    RaftMembershipReconcilerTest.members(() -> registry, leadership, calls.of(id));
            Path home = Files.createDirectories(directory.resolve("member" + id));
            known = new KnownCluster(home, members, () -> index, calls.of(id), Runnable::run);
            var addresses =
                    new PeerAddresses(
                            new PeerAddresses.Self(id, false, Map.of(), false),
                            known,
                            members,
                            log);
            addresses.run();
            exchange =
                    new StatusExchange(
                            leadership, new RecordedVoter(), log, calls.of(id), known, addresses);
        }

        List<String> urlsOfSecond() {
            return known.description().peerUrls().get(2L);
        }
    }

    @Test
    void aReportNamesEachMemberWithItsAddressAndWhatItSays() throws IOException {
        var first = new Node(1, 5, "https://b:2", Set.of());
        var _ = new Node(2, 5, "https://b:2", Set.of());
        first.log.answering.add("http://d:4");

        assertThat(first.exchange.report().join().split("; "))
                .containsExactly(
                        "this member (1): UNKNOWN",
                        "member 2 at https://b:2: UNKNOWN",
                        "member 3 at http://c:3: refused",
                        "member 4 at http://d:4: reachable, but reports no status (an older release)");
    }

    @Test
    void aMemberThatIsBehindLearnsOfAMoveFromTheLeaderAndKeepsItAfterACrash() throws IOException {
        var leader = new Node(1, 9, "http://new:2", Set.of());
        var behind = new Node(3, 5, "http://old:2", Set.of());
        leader.log.progress = 0.5;

        leader.exchange.run();

        assertThat(behind.urlsOfSecond()).containsExactly("http://new:2");
        assertThat(new Node(3, 2, "http://older:2", Set.of()).urlsOfSecond())
                .containsExactly("http://new:2");
        assertThat(new Node(3, 12, "http://newer:2", Set.of()).urlsOfSecond())
                .containsExactly("http://newer:2");
    }

    @Test
    void aDescriptionThatIsOlderOrHasARemovedMemberIsIgnored() throws IOException {
        var node = new Node(3, 5, "http://here:2", Set.of(4L));

        node.known.learn(new Node(1, 4, "http://before:2", Set.of(4L)).known.encode());
        node.known.learn(new Node(2, 99, "http://left-behind:2", Set.of()).known.encode());

        assertThat(node.urlsOfSecond()).containsExactly("http://here:2");
    }

    private static MemberRecord record(long id, String url) {
        return new MemberRecord(id, "", List.of(url), List.of());
    }
}
