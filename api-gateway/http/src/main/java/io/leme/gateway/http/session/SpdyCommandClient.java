package io.leme.gateway.http.session;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.http.DuplexStream;
import io.leme.gateway.http.wire.BackgroundTask;
import io.leme.gateway.http.wire.SpdyConnection;
import io.leme.gateway.http.wire.SpdyStream;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The client's side of version 4 of the remote command protocol over SPDY: a process behind a
/// kubelet that does not know version 5.
///
/// @param kubelet the connection after its upgrade
public record SpdyCommandClient(DuplexStream kubelet, StreamOptions options)
        implements RemoteProcess {
    private static final int VERSION = 4;
    private static final int MAX_STATUS_BYTES = 16 * 1024;

    /// The wait for the outputs. The status must follow them, however slowly the client reads.
    private static final Duration UNLIMITED = Duration.ofDays(365);

    @Override
    public JsonNode run(ProcessStreams streams) throws IOException, InterruptedException {
        var connection = new SpdyConnection(kubelet);
        Map<String, SpdyStream> open = new HashMap<>();
        List<BackgroundTask> inputs = new ArrayList<>();
        List<BackgroundTask> outputs = new ArrayList<>();
        try {
            for (String type : options.streamTypes(VERSION)) {
                open.put(type, connection.open(Map.of("streamtype", type)));
            }
            inputs.add(BackgroundTask.start(() -> connection.receive(SpdyStream::close)));
            send(streams.stdin(), open.get("stdin"), inputs);
            send(streams.resize(), open.get("resize"), inputs);
            receive(open.get("stdout"), streams.stdout(), outputs);
            receive(open.get("stderr"), streams.stderr(), outputs);
            byte[] status = requireNonNull(open.get("error")).in().readNBytes(MAX_STATUS_BYTES);
            for (BackgroundTask output : outputs) {
                output.await(UNLIMITED);
            }
            if (status.length == 0) {
                throw new IOException("the kubelet closed the connection without an exit code");
            }
            return JsonText.parseStored(status);
        } finally {
            kubelet.close();
            inputs.forEach(BackgroundTask::close);
            outputs.forEach(BackgroundTask::close);
        }
    }

    private static void send(
            InputStream from, @Nullable SpdyStream to, List<BackgroundTask> tasks) {
        if (to != null) {
            tasks.add(
                    BackgroundTask.start(() -> {
                        from.transferTo(to.out());
                        to.finish();
                    }));
        }
    }

    private static void receive(
            @Nullable SpdyStream from, OutputStream to, List<BackgroundTask> tasks) {
        if (from != null) {
            tasks.add(
                    BackgroundTask.start(() -> {
                        try (InputStream in = from.in()) {
                            in.transferTo(to);
                        }
                    }));
        }
    }

    @Override
    public void close() {
        kubelet.close();
    }
}
