package io.leme.store.archive.bucket;

import static io.leme.store.archive.bucket.ScriptedS3Server.answer;
import static io.leme.store.archive.bucket.ScriptedS3Server.number;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A bucket on a server that misbehaves. The pauses between attempts take virtual time.
@Tag("slow")
final class S3FaultsTest {
    private static final String TEXT = "0123456789";

    private final AtomicLong pausedMillis = new AtomicLong();
    private final Map<String, String> environment = new HashMap<>(SeaweedServer.ENVIRONMENT);
    private S3RetryPolicy policy = policy(Duration.ofMinutes(1));
    private ScriptedS3Server server;
    private Bucket bucket;

    @AfterEach
    void stop() throws IOException {
        bucket.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"503, SlowDown, 115", "429, '', 15", "502, '', 1", "400, RequestTimeout, 1"})
    void outlastsARefusalThatPasses(int status, String code, int seconds) throws IOException {
        serve(_ -> pausedMillis.get() < seconds * 1000L ? error(status, code) : answer(200, TEXT));

        assertThat(read()).isEqualTo(TEXT);
    }

    @Test
    void doesNotRepeatWhatIsForbidden() throws IOException {
        serve(_ -> error(403, "AccessDenied"));

        assertThatThrownBy(this::read).hasMessageContaining("403");
        assertThat(server.requests).hasSize(1);
    }

    @Test
    void aMemberLearnsOfAnOutageWithinSeconds() throws IOException {
        policy = policy.failingFast();
        serve(_ -> error(503, "SlowDown"));

        assertThatThrownBy(this::read).hasMessageContaining("503");
        assertThat(pausedMillis.get()).isBetween(1_000L, 5_000L);
    }

    @Test
    void resumesAsOftenAsItIsCut() throws IOException {
        serve(request -> cut(range(request, TEXT, "1"), 3));

        assertThat(read()).isEqualTo(TEXT);
        assertThat(server.requests)
                .map(request -> number(request, "bytes="))
                .containsExactly(0, 3, 6, 9);
    }

    @Test
    void resumesAfterSilenceOnAServerWithoutRanges() throws IOException {
        policy = policy(Duration.ofMillis(200));
        serve(_ ->
                isFirst() ? cut(answer(200, TEXT), 4) + ScriptedS3Server.STALL : answer(200, TEXT));

        assertThat(read()).isEqualTo(TEXT);
    }

    @Test
    void givesUpAfterTwoMinutesWithoutANewByte() throws IOException {
        serve(_ -> cut(answer(200, TEXT), 4));

        assertThatThrownBy(this::read).hasMessageStartingWith("s3://bucket/a/b: ");
        assertThat(pausedMillis.get()).isBetween(120_000L, 125_000L);
    }

    @Test
    void readsASmallObjectAnewIfItIsReplaced() throws IOException {
        serve(request ->
                isFirst() ? cut(range(request, "older text", "1"), 4) : range(request, TEXT, "2"));

        assertThat(read()).isEqualTo(TEXT);
    }

    @Test
    void neverJoinsTwoVersionsOfALargeObject() throws IOException {
        serve(request -> cut(range(request, TEXT.repeat(30_000), isFirst() ? "1" : "2"), 4));

        assertThatThrownBy(this::read).hasMessageEndingWith("was replaced while it was read");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void listsSeveralBatchesInOrder(boolean shuffled) throws IOException {
        List<String> sorted = IntStream.range(100, 280).mapToObj(i -> "a/" + i).toList();
        List<String> stored = new ArrayList<>(sorted);
        if (shuffled) {
            Collections.shuffle(stored, new Random(1));
        }
        serve(request -> {
            int after = stored.indexOf("a/" + number(request, "start-after=a%2F"));
            int from = Math.max(after + 1, number(request, "continuation-token="));
            int to = Math.min(from + 60, stored.size());
            return page(stored.subList(from, to), to < stored.size(), String.valueOf(to));
        });

        assertThat(names("a/109")).isEqualTo(sorted.subList(10, 180));
    }

    @ParameterizedTest
    @CsvSource({"'', gives no continuation token", "same, repeats a continuation token"})
    void aListWithoutAWayToItsRestIsAnError(String token, String reason) throws IOException {
        serve(_ -> page(List.of("a/1"), true, token));

        assertThatThrownBy(() -> names("")).hasMessageEndingWith(reason);
        assertThatThrownBy(bucket::folders).hasMessageEndingWith(reason);
    }

    @Test
    void aCutListIsAskedForAgain() throws IOException {
        String whole = page(List.of("a/1", "a/2"), false, "");
        var answers = List.of(cut(whole, 0), cut(whole, 53), answer(200, ""), "", whole).iterator();
        serve(_ -> answers.next());

        assertThat(names("")).containsExactly("a/1", "a/2");
    }

    @Test
    void aMemberUploadsEqualPartsThroughThrottling() throws IOException {
        policy = policy.failingFast();
        serve(request ->
                request.contains("partNumber=3") && pausedMillis.get() < 15_000
                        ? error(503, "SlowDown")
                        : answer(200, "<Result><UploadId>1</UploadId></Result>", "ETag: 1"));

        bucket.put("a/b", target -> target.write(new byte[(10 << 20) + 7]));

        assertThat(server.requests)
                .map(request -> number(request, "Content-Length: "))
                .containsSequence(5 << 20, 5 << 20, 7);
        assertThat(server.requests.getLast()).contains("<CompleteMultipartUpload");
    }

    @Test
    void signsWithWhatStsGivesForAWebIdentity(@TempDir Path folder) throws IOException {
        Path token = folder.resolve("token");
        environment.clear();
        environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", token.toString());
        environment.put("AWS_ROLE_ARN", "archiver");
        String session =
                """
                <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
                <AccessKeyId>lent</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>
                <SessionToken>session</SessionToken><Expiration>2200-01-01T00:00:00Z</Expiration>
                </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
                """;
        serve(request ->
                isFirst()
                        ? answer(503, "")
                        : answer(200, request.startsWith("POST") ? session : TEXT));

        assertThatThrownBy(this::read)
                .isExactlyInstanceOf(IOException.class)
                .hasMessageContaining(token.toString());
        assertThat(pausedMillis).hasValue(0);
        Files.writeString(token, "of-the-pod");

        assertThat(read()).isEqualTo(TEXT);
        assertThat(server.requests.get(1))
                .contains("RoleArn=archiver", "WebIdentityToken=of-the-pod");
        assertThat(server.requests.getLast()).contains("Credential=lent/", "Token: session");
    }

    private S3RetryPolicy policy(Duration readTimeout) {
        S3RetryPolicy real = S3RetryPolicy.DEFAULT;
        return new S3RetryPolicy(
                real.callTimeout(),
                readTimeout,
                real.maxBackoff(),
                pause -> pausedMillis.addAndGet(pause.toMillis()));
    }

    private void serve(Function<String, String> script) throws IOException {
        server = new ScriptedS3Server(script);
        environment.put("AWS_ENDPOINT_URL", server.endpoint());
        bucket =
                new S3Bucket(
                        S3Location.parse("s3://bucket?part-mib=5", environment),
                        environment,
                        policy,
                        1);
    }

    private boolean isFirst() {
        return server.requests.size() == 1;
    }

    private String read() throws IOException {
        try (InputStream object = bucket.get("a/b")) {
            return new String(object.readAllBytes(), UTF_8);
        }
    }

    private List<String> names(String after) throws IOException {
        List<String> names = new ArrayList<>();
        bucket.list("a/", after, names::add);
        return names;
    }

    private static String error(int status, String code) {
        return answer(status, code.isEmpty() ? "busy" : "<Error><Code>" + code + "</Code></Error>");
    }

    private static String range(String request, String object, String tag) {
        int from = number(request, "bytes=");
        String range = "Content-Range: bytes " + from + "-" + (object.length() - 1) + "/*";
        return from == 0
                ? answer(200, object, "ETag: " + tag)
                : answer(206, object.substring(from), "ETag: " + tag, range);
    }

    private static String cut(String answer, int bodyBytes) {
        return answer.substring(
                0, Math.min(answer.length(), answer.indexOf("\r\n\r\n") + 4 + bodyBytes));
    }

    private static String page(List<String> keys, boolean truncated, String token) {
        String contents =
                keys.stream()
                        .map(key -> "<Contents><Key>" + key + "</Key></Contents>")
                        .collect(Collectors.joining());
        return answer(
                200,
                """
                <ListBucketResult>%s<IsTruncated>%s</IsTruncated>
                <NextContinuationToken>%s</NextContinuationToken></ListBucketResult>
                """
                        .formatted(contents, truncated, token));
    }
}
