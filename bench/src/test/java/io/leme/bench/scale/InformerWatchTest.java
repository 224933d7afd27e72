package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.MessageScannerTest;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.ResponseHandler;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.URI;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class InformerWatchTest {
    private final ClientLoop loop =
            new ClientLoop(
                    new ApiEndpoint(
                            "unused",
                            URI.create("https://localhost"),
                            new ApiEndpoint.ServerTrust(Optional.empty(), ""),
                            Optional.empty(),
                            ""),
                    _ -> {});
    private final RecordingTransport transport = new RecordingTransport();

    private record Opened(String path, ResponseHandler handler) {}

    private static final class RecordingTransport implements InformerWatch.Transport {
        private final BlockingQueue<Opened> opened = new LinkedBlockingQueue<>();

        @Override
        public void send(OutgoingRequest request, ResponseHandler handler) {
            opened.add(new Opened(request.path(), handler));
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        Opened next() throws InterruptedException {
            return Objects.requireNonNull(opened.poll(60, TimeUnit.SECONDS), "no request");
        }
    }

    InformerWatchTest() throws IOException {}

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void anEndedWatchIsCountedAndGoesOnFromItsLastEvent() throws Exception {
        var _ = loop.get(() -> InformerWatch.after(loop, transport, "/pods", "5"));
        Opened first = transport.next();
        deliver(first, "ADDED", "6");
        loop.execute(() -> first.handler().ended(200));

        assertThat(transport.next().path()).endsWith("resourceVersion=6");
        Observations seen = loop.takeObservations();
        assertThat(seen.endedWatches()).isOne();
        assertThat(seen.problems()).isEmpty();
    }

    @Test
    void aRepeatedEventIsAnError() throws Exception {
        var _ = loop.get(() -> InformerWatch.after(loop, transport, "/pods", "5"));
        Opened stream = transport.next();
        deliver(stream, "ADDED", "6");
        deliver(stream, "MODIFIED", "6");

        assertThat(loop.takeObservations().problems())
                .singleElement()
                .asString()
                .contains("repeated or out of order: 6 after 6 at /pods");
    }

    @Test
    void tooFewInitialEventsAreAnError() throws Exception {
        InformerWatch watch =
                loop.get(() -> InformerWatch.withInitialEvents(loop, transport, "/pods", "x"));
        Opened stream = transport.next();
        deliver(stream, "ADDED", "6");
        deliver(stream, "BOOKMARK", "9");

        assertThatThrownBy(() -> loop.await(() -> watch.synced(2)))
                .hasMessageContaining("1 instead of 2");
    }

    private void deliver(Opened stream, String type, String version) {
        byte[] event = MessageScannerTest.event(type, "a", version).toByteArray();
        loop.execute(() -> stream.handler().part(Unpooled.wrappedBuffer(event)));
    }
}
