package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.leme.testbed.cluster.ServerPorts;
import io.leme.testbed.cluster.TestCertificates;
import io.leme.wire.rpc.Member;
import io.leme.wire.rpc.MemberAddRequest;
import io.leme.wire.rpc.MemberUpdateRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `member update`, and a restart of the member on its new peer URL.
@Tag("cluster")
class MovedMemberTest {
    private static final String EXISTING = "--initial-cluster-state=existing";

    @TempDir Path directory;

    @Test
    void theOnlyMemberMovesAndGrowsByALearnerThatWasMovedBeforeItsStart() throws Exception {
        try (var a = new InProcessMember(directory, "a");
                var b = new InProcessMember(directory, "b")) {
            a.start().awaitReady();
            String moved = url("http");
            long first = a.members().getFirst().getID();
            update(a, first, moved);
            a.stop();
            a.start(at(moved)).awaitReady();

            var add =
                    MemberAddRequest.newBuilder().addPeerURLs(" " + url("http")).setIsLearner(true);
            long second = a.cluster().memberAdd(add.build()).getMember().getID();
            assertThat(update(a, second, b.peerUrl))
                    .contains(
                            Member.newBuilder()
                                    .setID(second)
                                    .addPeerURLs(b.peerUrl)
                                    .setIsLearner(true)
                                    .build());
            b.start("--initial-cluster=a=%s,b=%s".formatted(moved, b.peerUrl), EXISTING)
                    .awaitReady();

            assertThat(a.members())
                    .extracting(
                            Member::getName, member -> member.getPeerURLs(0), Member::getIsLearner)
                    .containsExactlyInAnyOrder(
                            tuple("a", moved, false), tuple("b", b.peerUrl, true));
        }
    }

    /// One keeps its port, and the other gets a new one. Each write needs both of them.
    @Test
    void membersChangeFromHttpToHttpsOneAfterTheOther() throws Exception {
        var certificates = new TestCertificates(Files.createDirectory(directory.resolve("pki")));
        TestCertificates.Identity peer = certificates.issue("peer");
        try (var a = new InProcessMember(directory, "a");
                var b = new InProcessMember(directory, "b")) {
            String[] flags = {
                "--initial-cluster=a=%s,b=%s".formatted(a.peerUrl, b.peerUrl),
                "--peer-cert-file=" + peer.certificate(),
                "--peer-key-file=" + peer.key(),
                "--peer-trusted-ca-file=" + certificates.authority(),
                "--peer-client-cert-auth"
            };
            a.start(flags);
            b.start(flags).awaitReady();
            a.awaitReady();

            for (InProcessMember member : List.of(a, b)) {
                String secure =
                        member.equals(a) ? a.peerUrl.replace("http", "https") : url("https");
                update(member, member.all().getHeader().getMemberId(), secure);
                member.put("before " + member.name);
                member.stop();
                member.start(at(secure, flags)).awaitReady();
            }

            a.put("after a");
            b.put("after b");
            assertThat(a.all().getCount()).isEqualTo(4);
        }
    }

    @Test
    void aFounderIsMovedBeforeItsFirstStartAndListedAsInEtcd() throws Exception {
        try (var a = new InProcessMember(directory, "a");
                var b = new InProcessMember(directory, "b");
                var c = new InProcessMember(directory, "c")) {
            String founders = "--initial-cluster=a=%s,b=%s,c=".formatted(a.peerUrl, b.peerUrl);
            List<String> unused = Stream.of(url("http"), url("http")).sorted().toList();
            String all = founders + unused.getLast() + ",c=" + unused.getFirst();
            a.start(all);
            b.start(all).awaitReady();
            Member late =
                    b.members().stream()
                            .filter(member -> member.getName().equals("c"))
                            .findAny()
                            .orElseThrow();
            assertThat(late.getPeerURLsList()).isEqualTo(unused);
            assertThat(late.getClientURLsList()).isEmpty();

            assertThat(update(b, late.getID(), c.peerUrl))
                    .contains(late.toBuilder().clearPeerURLs().addPeerURLs(c.peerUrl).build());
            c.start(founders + c.peerUrl, EXISTING).awaitReady();

            c.put("through the moved founder");
            assertThat(c.all().getHeader().getMemberId()).isEqualTo(late.getID());
        }
    }

    private static List<Member> update(InProcessMember asked, long id, String url) {
        var update = MemberUpdateRequest.newBuilder().setID(id).addPeerURLs(url).build();
        return InProcessMember.whenAvailable(() -> asked.cluster().memberUpdate(update))
                .getMembersList();
    }

    private static String url(String scheme) {
        return scheme + "://127.0.0.1:" + ServerPorts.next();
    }

    private static String[] at(String url, String... more) {
        return Stream.concat(
                        Stream.of(more),
                        Stream.of(
                                "--listen-peer-urls=" + url,
                                "--initial-advertise-peer-urls=" + url))
                .toArray(String[]::new);
    }
}
