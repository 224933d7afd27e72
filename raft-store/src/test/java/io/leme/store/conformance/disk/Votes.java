package io.leme.store.conformance.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.config.MemberDirectory;
import io.leme.store.conformance.process.Member;
import io.leme.store.consensus.ratis.config.PeerIds;
import io.leme.testing.Eventually;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;

/// Asks members for votes, and reads from their logs which ones they have given.
public final class Votes {
    /// The option of the JVM with which a member logs its votes.
    public static final String LOGGED = "-DLEME_RATIS_LOG_LEVEL=INFO";

    private static final Pattern GRANTED =
            Pattern.compile("replies to ELECTION vote request: (\\w+)<-\\w+#\\d+:OK-t(\\d+)");
    private static final Pattern OWN =
            Pattern.compile(
                    "(\\w+)@group\\S* ELECTION round \\d+: submit vote requests at term (\\d+)");

    private Votes() {}

    /// Asks in the name of `candidate` as soon as `voter` answers, with a log that is ahead of all.
    ///
    /// @return whether the vote was granted
    public static boolean request(Member voter, long candidate, long term) {
        return Eventually.poll(
                Duration.ofMinutes(2),
                () -> "an answer to the request for a vote:\n" + voter.logTail(),
                () -> {
                    assertThat(voter.running()).as(voter::logTail).isTrue();
                    return MemberDirectory.owner(voter.settings().directory())
                            .flatMap(owner -> send(voter, request(owner, candidate, term)));
                });
    }

    /// Fails if `voter` has ever voted for two members in one term.
    ///
    /// @return the candidate for each term in which it has voted
    public static Map<Long, String> of(Member voter) {
        Map<Long, String> votes = new HashMap<>();
        for (String line : voter.log()) {
            for (Matcher vote : new Matcher[] {GRANTED.matcher(line), OWN.matcher(line)}) {
                if (vote.find()) {
                    String before = votes.put(Long.parseLong(vote.group(2)), vote.group(1));
                    assertThat(before).as(line).isIn(null, vote.group(1));
                }
            }
        }
        return votes;
    }

    private static RequestVoteRequestProto request(
            MemberDirectory.Owner voter, long candidate, long term) {
        var request = RequestVoteRequestProto.newBuilder().setCandidateTerm(term);
        request.getCandidateLastEntryBuilder().setTerm(term - 1).setIndex(Long.MAX_VALUE);
        request.getServerRequestBuilder()
                .setRequestorId(PeerIds.peer(candidate).toByteString())
                .setReplyId(PeerIds.peer(voter.memberId()).toByteString())
                .getRaftGroupIdBuilder()
                .setId(PeerIds.group(voter.clusterId()).toByteString());
        return request.build();
    }

    private static Optional<Boolean> send(Member voter, RequestVoteRequestProto request) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", voter.settings().peerPort())
                        .usePlaintext()
                        .build();
        try {
            return Optional.of(
                    RaftServerProtocolServiceGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(30, TimeUnit.SECONDS)
                            .requestVote(request)
                            .getServerReply()
                            .getSuccess());
        } catch (StatusRuntimeException notYet) {
            return Optional.empty();
        } finally {
            channel.shutdownNow();
        }
    }
}
