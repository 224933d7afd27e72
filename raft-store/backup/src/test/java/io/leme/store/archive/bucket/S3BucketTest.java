package io.leme.store.archive.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.archive.format.ArchiveKeys;
import io.leme.store.archive.restore.SampleArchive;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class S3BucketTest {
    private static SeaweedServer server;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        server = new SeaweedServer(directory);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void anObjectOfSeveralPartsAppearsWholeOrNotAtAll() throws IOException {
        byte[] large = new byte[S3Upload.PART_BYTES + 1000];
        new Random(1).nextBytes(large);
        try (Bucket bucket = server.open("large")) {
            bucket.put("a/whole", target -> target.write(large));
            assertThatThrownBy(() ->
                            bucket.put(
                                    "a/half",
                                    target -> {
                                        target.write(large);
                                        throw new IOException("the disk has failed");
                                    }))
                    .hasMessage("the disk has failed")
                    .hasNoSuppressedExceptions();

            try (InputStream whole = bucket.get("a/whole")) {
                assertThat(Arrays.equals(whole.readAllBytes(), large)).isTrue();
            }
            assertThatThrownBy(() -> bucket.get("a/half")).isInstanceOf(NoSuchFileException.class);
            assertThat(names(bucket, "a/", "")).containsExactly("a/whole");
        }
    }

    @Test
    void listsInPagesAndDeletesBelowItsPrefixAlone() throws IOException {
        var location = S3Location.parse(server.url("one/two"), SeaweedServer.ENVIRONMENT);
        try (Bucket bucket =
                        new S3Bucket(
                                location, SeaweedServer.ENVIRONMENT, S3RetryPolicy.DEFAULT, 1);
                Bucket other = server.open("one/two-more")) {
            other.put("x/1/1", target -> target.write(1));
            for (String name : List.of("y/0", "x/2/4", "x/1/3", "x/1/1", "x/3/5")) {
                bucket.put(name, target -> target.write(1));
            }

            assertThat(bucket.folders()).containsExactly("x", "y");
            assertThat(names(bucket, "x/", "x/1/2")).containsExactly("x/1/3", "x/2/4", "x/3/5");
            assertThat(names(bucket, "x/", "x/2/4")).containsExactly("x/3/5");
            assertThat(names(bucket, "x/", "x/0/0")).hasSize(4);
            bucket.delete(List.of("x/1/1", "x/2/4", "x/absent"));
            assertThat(names(bucket, "x/", "")).containsExactly("x/1/3", "x/3/5");
            assertThat(names(other, "x/", "")).containsExactly("x/1/1");
        }
    }

    @Test
    void anEncryptedArchiveIsReplayedFromIt(@TempDir Path scratch) throws IOException {
        ArchiveKeys keys =
                ArchiveKeys.read(Files.writeString(scratch.resolve("keys"), "A".repeat(43)));
        try (Bucket bucket = server.open("sample")) {
            var _ = new SampleArchive(bucket, keys, scratch, 1);

            var report = SampleArchive.verify(bucket, keys, scratch).getFirst();

            assertThat(report.problems()).isEmpty();
            assertThat(report.comparedBases()).isEqualTo(2);
        }
    }

    @Test
    void aRefusalIsNotTakenForAMissingObject() {
        Map<String, String> wrong = new HashMap<>(SeaweedServer.ENVIRONMENT);
        wrong.put("AWS_SECRET_ACCESS_KEY", "another");
        try (Bucket bucket = Buckets.open(server.url("ready"), wrong)) {
            assertThatThrownBy(() -> bucket.get("ready"))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContainingAll("s3://archives/ready/ready", "403");
        }
    }

    @Test
    void aServerThatNeverAnswersEndsInAnError() throws IOException {
        try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            String url = "s3://archives?endpoint=http://127.0.0.1:" + silent.getLocalPort();
            var location = S3Location.parse(url, SeaweedServer.ENVIRONMENT);
            var minute = Duration.ofMinutes(1);
            var policy = new S3RetryPolicy(Duration.ofMillis(100), minute, minute, _ -> {});
            try (var bucket = new S3Bucket(location, SeaweedServer.ENVIRONMENT, policy, 1)) {
                assertThatThrownBy(() -> bucket.put("a/b", target -> target.write(1)))
                        .hasMessage("s3://archives/a/b: no answer within 100ms");
            }
        }
    }

    private static List<String> names(Bucket bucket, String folder, String after)
            throws IOException {
        List<String> names = new ArrayList<>();
        bucket.list(folder, after, names::add);
        return names;
    }
}
