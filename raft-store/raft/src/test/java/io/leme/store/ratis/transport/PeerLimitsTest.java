package io.leme.store.ratis.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.PeerCounters;
import io.leme.store.net.EmbeddedConnection;
import io.leme.store.net.Http2Frames;
import io.netty.handler.codec.http2.Http2FrameTypes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Connections whose other side writes its frames itself.
class PeerLimitsTest {
    private static final int LIMIT_BYTES = 100_000;

    private final PeerLimits limits = new PeerLimits(3, LIMIT_BYTES, LIMIT_BYTES);
    private final List<EmbeddedConnection> connections = new ArrayList<>();

    @AfterEach
    void memoryReturns() {
        connections.forEach(EmbeddedConnection::close);
        assertThat(limits.heldBytes()).isZero();
    }

    @Test
    void anAnnouncedMessageTakesNoMemoryBeyondItsBytes() {
        var frames = new Http2Frames();
        for (int stream = 1; stream < 512; stream += 2) {
            frames.call(stream, "/a/b").data(stream, 0, new byte[] {0, 1, 0, 0, 0, 7});
        }

        assertThat(isOpen(connect(frames))).isTrue();
        assertThat(limits.heldBytes()).isEqualTo(256 * 4);
    }

    @Test
    void theConnectionWithMostIncompleteMessagesIsClosedForAnother() {
        EmbeddedConnection small = connect(incomplete(10_000));
        EmbeddedConnection large = connect(incomplete(16_000));
        EmbeddedConnection next = connect(incomplete(100));

        assertThat(List.of(isOpen(small), isOpen(large), isOpen(next)))
                .containsExactly(true, false, true);
    }

    @Test
    void aConnectionIsClosedWhenItsRepliesAreNotRead() {
        byte[] noWindow = {0, 4, 0, 0, 0, 0};
        EmbeddedConnection reading = connect(new Http2Frames().call(1, "/a/b"));
        EmbeddedConnection deaf =
                connect(
                        new Http2Frames()
                                .frame(Http2FrameTypes.SETTINGS, 0, 0, noWindow)
                                .call(1, "/a/b"));
        byte[] emptyRequest = new Http2Frames().data(1, 0, new byte[5]).toArray();

        for (int i = 0; i < 1000; i++) {
            deaf.receive(emptyRequest, Integer.MAX_VALUE);
            reading.receive(emptyRequest, Integer.MAX_VALUE);
        }

        assertThat(List.of(isOpen(reading), isOpen(deaf))).containsExactly(true, false);
    }

    @Test
    void theOldestConnectionOfTheMostNumerousKindMakesRoom() {
        connect(new Http2Frames().call(1, "/a/b"));
        connect(new Http2Frames());
        connect(new Http2Frames());
        connect(new Http2Frames().call(1, "/a/b"));
        assertThat(connections)
                .map(PeerLimitsTest::isOpen)
                .containsExactly(true, false, true, true);

        connect(new Http2Frames().call(1, "/a/b"));
        connect(new Http2Frames().call(1, "/a/b"));
        assertThat(connections)
                .map(PeerLimitsTest::isOpen)
                .containsExactly(false, false, false, true, true, true);
    }

    @Test
    void strangersNeitherDisplaceAMemberNorKeepOneOut() {
        EmbeddedConnection idle = connect(ofMember(new byte[5]));
        for (int i = 0; i < 20; i++) {
            connect(i < 10 ? new Http2Frames() : incomplete(10));
        }

        EmbeddedConnection next = connect(ofMember(new byte[5]));

        assertThat(List.of(idle, next)).allMatch(PeerLimitsTest::isOpen);
    }

    @Test
    void deadConnectionsOfMembersGoBeforeAnOlderOneThatIsUsed() {
        EmbeddedConnection leader = connect(ofMember(new byte[5]));

        for (int i = 0; i < 10; i++) {
            leader.receive(new Http2Frames().data(1, 0, new byte[5]).toArray(), Integer.MAX_VALUE);
            assertThat(isOpen(connect(ofMember(new byte[5])))).isTrue();
        }

        assertThat(connections).filteredOn(PeerLimitsTest::isOpen).hasSize(3).contains(leader);
    }

    @Test
    void aStrangerGivesUpItsMemoryBeforeAMemberThatHoldsMore() {
        EmbeddedConnection stranger = connect(incomplete(10_000));
        EmbeddedConnection member = connect(ofMember(startOfMessage(16_000)));

        connect(incomplete(100));

        assertThat(List.of(isOpen(stranger), isOpen(member))).containsExactly(false, true);
    }

    private static Http2Frames ofMember(byte[] data) {
        return new Http2Frames().call(1, "/a/member").data(1, 0, data);
    }

    private static byte[] startOfMessage(int bytes) {
        return ByteBuffer.allocate(bytes).put((byte) 0).putInt(1 << 20).array();
    }

    private static Http2Frames incomplete(int bytes) {
        return new Http2Frames().call(1, "/a/b").data(1, 0, startOfMessage(bytes));
    }

    private EmbeddedConnection connect(Http2Frames frames) {
        var connection = new EmbeddedConnection();
        connections.add(connection);
        PeerConnection.serve(
                PeerFramesFuzzTest.loopOf(connection),
                connection.channel(),
                (method, _, stream) -> {
                    if (method.equals("/a/member")) {
                        stream.countFor(new PeerCounters());
                    }
                    return echo(stream);
                },
                limits);
        connection.receive(Http2Frames.preface(), Integer.MAX_VALUE);
        connection.receive(frames.toArray(), Integer.MAX_VALUE);
        return connection;
    }

    private static StreamListener echo(PeerStream stream) {
        return new Inbox() {
            @Override
            public void onMessage(byte[] message) {
                stream.send(OutboundMessage.of(message));
            }
        };
    }

    private static boolean isOpen(EmbeddedConnection connection) {
        return connection.channel().isOpen();
    }
}
