package io.leme.store.conformance.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.leme.store.conformance.process.EtcdServices;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// No request of any shape ends a member, makes it answer wrongly, or is an error of its own.
@Tag("process")
class FuzzTest {
    private static final long SEED = Long.getLong("leme.fuzz.seed", 2011);
    private static final int ROUNDS = Integer.getInteger("leme.fuzz.rounds", 1);
    private static final int MAX_BURSTS = 20;
    private static final Set<Status.Code> USUAL_CODES =
            Set.of(Status.Code.OK, Status.Code.INVALID_ARGUMENT);

    /// What a peer calls of another one, of the log's own protocol and of ours.
    private static final List<String> PEER_METHODS =
            List.of(
                    "ratis.grpc.RaftServerProtocolService/requestVote",
                    "ratis.grpc.RaftServerProtocolService/startLeaderElection",
                    "ratis.grpc.RaftServerProtocolService/readIndex",
                    "ratis.grpc.RaftServerProtocolService/appendEntries",
                    "ratis.grpc.RaftServerProtocolService/installSnapshot",
                    "ratis.grpc.AdminProtocolService/groupManagement",
                    "leme.Peer/Call",
                    "leme.Peer/Checkpoint");

    private final RandomMessages random = new RandomMessages(SEED);

    @Test
    void noMessageToAnyMethodHarmsTheMember() throws Exception {
        try (Patient patient = Patient.start("fuzz-messages")) {
            peerCalls(patient);
            OddHttp.ask(patient.clientPort());
            patient.isSound();
            Set<Status.Code> own = new TreeSet<>();
            try (RawCalls calls = new RawCalls(patient.member().address())) {
                // Calls have a short deadline, which all of a burst may miss on a busy machine.
                for (int i = 0; i < MAX_BURSTS && !own.containsAll(USUAL_CODES); i++) {
                    own.addAll(codesOfBurst(calls));
                }
            }
            assertThat(own).containsAll(USUAL_CODES);
            patient.isSound();
        }
    }

    @Test
    void neitherSizeNorSlownessHarmsTheMember() throws Exception {
        try (Patient patient = Patient.start("fuzz-slow")) {
            Burden.messagesWithoutMeasure(patient);
            patient.isSound();
            Burden.silenceAndSlowness(patient);
            patient.isSound();
        }
    }

    private Set<Status.Code> codesOfBurst(RawCalls calls) throws Exception {
        List<CompletableFuture<Status>> ends = new ArrayList<>();
        for (int round = 0; round < 12 * ROUNDS; round++) {
            EtcdServices.ALL.forEach(
                    service -> service.getMethods().forEach(m -> ends.add(anything(calls, m))));
        }
        Set<Status.Code> codes = new TreeSet<>();
        for (CompletableFuture<Status> end : ends) {
            codes.add(end.get(2, TimeUnit.MINUTES).getCode());
        }
        return codes;
    }

    private CompletableFuture<Status> anything(RawCalls calls, MethodDescriptor<?, ?> method) {
        if (!(method.getRequestMarshaller() instanceof PrototypeMarshaller<?> marshaller)
                || !(marshaller.getMessagePrototype() instanceof Message prototype)) {
            throw new IllegalStateException("no generated method: " + method);
        }
        List<byte[]> messages = new ArrayList<>();
        int count = method.getType().clientSendsOneMessage() ? 1 : 1 + random.below(4);
        for (int i = 0; i < count; i++) {
            messages.add(random.request(prototype));
        }
        return calls.call(RawCalls.raw(method), messages);
    }

    private void peerCalls(Patient patient) throws Exception {
        try (RawCalls calls = new RawCalls(patient.peerAddress())) {
            List<CompletableFuture<Status>> ends = new ArrayList<>();
            for (int round = 0; round < 8 * ROUNDS; round++) {
                for (String method : PEER_METHODS) {
                    ends.add(calls.call(RawCalls.named(method), List.of(random.bytes(200))));
                }
            }
            for (CompletableFuture<Status> end : ends) {
                assertThat(end.get(2, TimeUnit.MINUTES).isOk()).isFalse();
            }
        }
    }
}
