package io.leme.store.archive.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.leme.fixtures.Eventually;
import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.ServerPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// SeaweedFS on loopback, with one empty bucket. Skips the calling test if `weed` is missing.
public final class SeaweedServer implements AutoCloseable {
    private static final String BUCKET = "archives";

    /// For every client of this server. The SDK must never ask a metadata service.
    public static final Map<String, String> ENVIRONMENT =
            Map.of(
                    "AWS_ACCESS_KEY_ID", "tester",
                    "AWS_SECRET_ACCESS_KEY", "secret-of-the-tester",
                    "AWS_REGION", "us-east-1",
                    "AWS_EC2_METADATA_DISABLED", "true");

    private static final List<String> SERVICES = List.of("s3", "master", "volume", "filer");

    private final Process process;
    private final List<Integer> ports;
    private final int port;
    private final Path log;

    /// Returns when objects can be written.
    public SeaweedServer(Path directory) throws IOException {
        Programs.require("weed");
        System.setProperty("aws.disableEc2Metadata", "true");
        ports = ServerPorts.next(2 * SERVICES.size());
        port = ports.getFirst();
        log = directory.resolve("weed.log");
        var builder =
                new ProcessBuilder(command(directory, ports))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        builder.environment().putAll(ENVIRONMENT);
        // One volume at a time, in place of seven.
        builder.environment().put("WEED_MASTER_VOLUME_GROWTH_COPY_1", "1");
        process = builder.start();
        try {
            awaitBucket();
        } catch (RuntimeException | Error failure) {
            close();
            throw failure;
        }
    }

    private static List<String> command(Path directory, List<Integer> ports) {
        List<String> words =
                new ArrayList<>(
                        List.of(
                                "weed",
                                "server",
                                "-s3",
                                "-ip=127.0.0.1",
                                "-ip.bind=127.0.0.1",
                                "-dir=" + directory,
                                "-master.telemetry=false",
                                "-master.raftHashicorp",
                                "-master.electionTimeout=1s",
                                "-master.volumeSizeLimitMB=256",
                                "-volume.minFreeSpace=0",
                                "-s3.port.iceberg=0",
                                "-filer.localSocket=" + directory.resolve("filer.sock"),
                                "-s3.localSocket=" + directory.resolve("s3.sock")));
        for (int i = 0; i < SERVICES.size(); i++) {
            words.add("-%s.port=%d".formatted(SERVICES.get(i), ports.get(2 * i)));
            words.add("-%s.port.grpc=%d".formatted(SERVICES.get(i), ports.get(2 * i + 1)));
        }
        return words;
    }

    private void awaitBucket() {
        try (var calls =
                        new S3Calls(
                                S3Location.parse(url(""), ENVIRONMENT),
                                ENVIRONMENT,
                                S3RetryPolicy.DEFAULT.failingFast());
                Bucket bucket = open("ready")) {
            Eventually.eventually(() -> !process.isAlive() || listens());
            assertThat(process.isAlive()).as(() -> contentOf(log.toFile())).isTrue();
            Eventually.assertEventually(() ->
                    calls.call(
                            "",
                            s3 ->
                                    s3.listBuckets().buckets().isEmpty()
                                            ? s3.createBucket(request -> request.bucket(BUCKET))
                                            : BUCKET));
            Eventually.assertEventually(() -> bucket.put("ready", target -> target.write(1)));
        }
    }

    private boolean listens() {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    /// The URL of an archive in the bucket.
    public String url(String prefix) {
        return "s3://%s/%s?region=us-east-1&endpoint=http://127.0.0.1:%d"
                .formatted(BUCKET, prefix, port);
    }

    public Bucket open(String prefix) {
        return Buckets.open(url(prefix), ENVIRONMENT);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        for (int i = 0; i < SERVICES.size(); i++) {
            // No flag moves these sockets.
            String socket =
                    "seaweedfs-%s-grpc-%d.sock".formatted(SERVICES.get(i), ports.get(2 * i + 1));
            var _ = Path.of("/tmp", socket).toFile().delete();
        }
    }
}
