package io.leme.store.ratis.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.error.GrpcCode;
import io.leme.store.ratis.config.RatisSettings.Address;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("server")
class PeerStreamTest {
    private static final byte[] MEGABYTE = new byte[1 << 20];

    private final BlockingQueue<Served> served = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    private final Inbox replies = new Inbox();
    private Loopback loopback;

    /// Throws for the message `!`, and waits for the test after the message `.`.
    private final class Served extends Inbox {
        final PeerStream stream;

        Served(PeerStream stream) {
            this.stream = stream;
        }

        @Override
        public void onMessage(byte[] message) {
            super.onMessage(message);
            if (Arrays.equals(message, bytes("!"))) {
                throw new StreamException(GrpcCode.PERMISSION_DENIED, "100 % + é\n");
            }
            if (Arrays.equals(message, bytes("."))) {
                stream.offload("slow", mayGoOn::join);
            }
        }
    }

    @BeforeEach
    void listen() throws IOException {
        loopback =
                new Loopback((_, _, stream) -> {
                    var call = new Served(stream);
                    served.add(call);
                    return call;
                });
    }

    @AfterEach
    void close() {
        mayGoOn.complete(null);
        loopback.close();
    }

    @Test
    void messagesPassInBothDirectionsAlsoAfterTheCallerHasCompleted() throws InterruptedException {
        PeerStream stream = loopback.open(replies);
        stream.send(OutboundMessage.of(bytes("a"), bytes("b")));
        stream.send(OutboundMessage.of(new byte[20 << 20]));
        stream.complete();
        Served call = served.take();
        assertThat(call.next()).isEqualTo(bytes("ab"));
        assertThat(call.next().length).isEqualTo(20 << 20);
        assertThat(call.awaitEnd()).isEqualTo("OK");
        call.stream.send(OutboundMessage.of());
        call.stream.complete();
        assertThat(replies.next()).isEmpty();
        assertThat(replies.awaitEnd()).isEqualTo("OK");
    }

    @Test
    void aRefusalReachesTheCallerAndNoLaterMessageReachesTheService() throws InterruptedException {
        PeerStream stream = loopback.open(replies);
        stream.send(OutboundMessage.of(bytes("!")));
        stream.send(OutboundMessage.of(bytes("later")));
        assertThat(replies.awaitEnd()).isEqualTo("PERMISSION_DENIED: 100 % + é\n");
        Served call = served.take();
        assertThat(call.awaitEnd()).startsWith("PERMISSION_DENIED");
        assertThat(call.next()).isEqualTo(bytes("!"));
        assertThat(call.isEmpty()).isTrue();
        assertThat(stream.isUsable()).isFalse();
    }

    @Test
    void aPausedStreamHoldsUpItsSenderAndNoOtherStream() throws InterruptedException {
        PeerStream slow = loopback.open(replies);
        slow.send(OutboundMessage.of(bytes(".")));
        Served paused = served.take();
        paused.next();
        for (int i = 0; i < 12; i++) {
            slow.send(OutboundMessage.of(MEGABYTE));
        }
        loopback.open(new Inbox()).send(OutboundMessage.of(new byte[20 << 20]));
        assertThat(served.take().next().length).isEqualTo(20 << 20);
        assertThat(paused.isEmpty()).isTrue();
        assertThat(slow.isReady()).isFalse();

        mayGoOn.complete(null);
        assertThat(slow.awaitRoom()).isTrue();
        for (int i = 0; i < 12; i++) {
            assertThat(paused.next().length).isEqualTo(MEGABYTE.length);
        }
    }

    @Test
    void smallMessagesObeyTheWindowAndDoNotOvertakeLargeOnes() throws InterruptedException {
        PeerStream slow = loopback.open(replies);
        slow.send(OutboundMessage.of(bytes(".")));
        Served paused = served.take();
        paused.next();
        int[] sizes = new Random(1).ints(2_000, 2, 17_000).toArray();
        for (int size : sizes) {
            slow.send(OutboundMessage.of(new byte[size]));
        }
        loopback.open(new Inbox()).send(OutboundMessage.of(new byte[20 << 20]));
        assertThat(served.take().next().length).isEqualTo(20 << 20);
        assertThat(slow.isReady()).isFalse();

        mayGoOn.complete(null);
        for (int size : sizes) {
            assertThat(paused.next().length).isEqualTo(size);
        }
    }

    @Test
    void aCallerThatIsPausedGetsAllMessagesOfACallThatHasEnded() throws InterruptedException {
        var opened = new CompletableFuture<PeerStream>();
        var slow =
                new Inbox() {
                    @Override
                    public void onMessage(byte[] message) {
                        super.onMessage(message);
                        opened.join().offload("slow", mayGoOn::join);
                    }
                };
        opened.complete(loopback.open(slow));
        Served call = served.take();
        call.stream.send(OutboundMessage.of(bytes("a")));
        call.stream.send(OutboundMessage.of(bytes("b")));
        call.stream.complete();
        assertThat(call.awaitEnd()).startsWith("CANCELLED");

        mayGoOn.complete(null);
        assertThat(List.of(slow.next(), slow.next())).containsExactly(bytes("a"), bytes("b"));
        assertThat(slow.awaitEnd()).isEqualTo("OK");
    }

    @Test
    void aCancelledCallEndsOnTheServingSide() throws InterruptedException {
        PeerStream stream = loopback.open(replies);
        Served call = served.take();
        stream.fail(new StreamException(GrpcCode.DEADLINE_EXCEEDED, "late"));
        assertThat(replies.awaitEnd()).isEqualTo("DEADLINE_EXCEEDED: late");
        assertThat(call.awaitEnd()).startsWith("CANCELLED");
        assertThat(call.stream.awaitRoom()).isFalse();
    }

    @Test
    void aLostConnectionFailsItsStreamsWhichMayHaveArrived() throws InterruptedException {
        PeerStream stream = loopback.open(replies);
        served.take();
        loopback.closePort();
        assertThat(replies.awaitEnd()).startsWith("UNAVAILABLE");
        assertThat(stream.wasOpened()).isTrue();
    }

    @Test
    void aStreamWithoutAConnectionHasSentNothing() {
        PeerStream stream =
                loopback.linkTo(new Address("127.0.0.1", ServerPorts.next())).open("/a/b", replies);
        stream.send(OutboundMessage.of(bytes("a")));
        assertThat(replies.awaitEnd()).startsWith("UNAVAILABLE").contains("refused");
        assertThat(stream.wasOpened()).isFalse();
    }

    @Test
    void callsGoOnWhenTheirMemberHasMoved() throws InterruptedException {
        PeerLink link = loopback.linkTo(loopback.address());
        PeerStream stream = link.open("/a/b", replies);
        Served call = served.take();
        link.close();
        var later = new Inbox();
        link.open("/a/b", later);
        assertThat(later.awaitEnd()).startsWith("UNAVAILABLE");
        assertThat(stream.isUsable()).isFalse();
        call.stream.send(OutboundMessage.of(bytes("reply")));
        assertThat(replies.next()).isEqualTo(bytes("reply"));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
