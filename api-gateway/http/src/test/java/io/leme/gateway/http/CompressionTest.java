package io.leme.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which responses are compressed, as in kube-apiserver.
class CompressionTest {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String WATCH_LIST =
            "?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan";
    private static final String BOOKMARKS = "&allowWatchBookmarks=true";
    private static final String JSON = "application/json";
    private static final HttpField GZIP = new HttpField("content-encoding", "gzip");

    @TempDir private static Path folder;
    @AutoClose private static InProcessApi api;

    @BeforeAll
    static void start() throws IOException {
        api = new InProcessApi(folder);
        create(api, "large", 140_000, "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gzip|true",
                "br, gzip ,zstd|true",
                "gzip;q=0|false",
                "x-gzip|false",
                "identity|false"
            })
    void onlyThePlainTokenAsksForIt(String accepted, boolean compressed) {
        assertThat(get(api, "/large", JSON, accepted).fields().contains(GZIP))
                .isEqualTo(compressed);
    }

    @ParameterizedTest
    @ValueSource(strings = {JSON, "application/vnd.kubernetes.protobuf"})
    void aLargeListHasTheSameBytesInside(String type) throws Exception {
        Reply reply = get(api, "", type, "gzip");

        assertThat(reply.fields()).contains(GZIP, new HttpField("vary", "Accept-Encoding"));
        assertThat(Arrays.mismatch(inflated(body(reply)), body(get(api, "", type, ""))))
                .isNegative();
    }

    @Test
    void theResponseToAWriteIsCompressedIfItIsLarge() {
        assertThat(create(api, "over", 131_072, "?dryRun=All").fields()).contains(GZIP);
        assertThat(create(api, "under", 130_000, "?dryRun=All").fields()).doesNotContain(GZIP);
    }

    @Test
    void eachWriteOfAWatchListCanBeReadAtOnce() throws Exception {
        var watch = (Reply.Stream) get(api, WATCH_LIST + BOOKMARKS, JSON, "gzip");
        List<String> types = new ArrayList<>();

        watch.source()
                .writeTo(messages -> {
                    for (String line :
                            new String(inflated(joined(messages)), StandardCharsets.UTF_8)
                                    .split("\n", 0)) {
                        types.add(line.split("\"", -1)[3]);
                    }
                    if (types.getLast().equals("BOOKMARK")) {
                        create(api, "later", 10, "");
                    }
                    return types.size() < 3;
                });
        watch.source().stop();

        assertThat(watch.fields()).contains(GZIP);
        assertThat(types).containsExactly("ADDED", "BOOKMARK", "ADDED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"?watch=1" + BOOKMARKS, WATCH_LIST})
    void otherWatchesAreNotCompressed(String query) {
        assertThat(watchFields(api, query)).doesNotContain(GZIP);
    }

    @Test
    void eachGateSwitchesOffItsOwnPart() throws IOException {
        for (FeatureGate off :
                List.of(FeatureGate.API_RESPONSE_COMPRESSION, FeatureGate.WATCH_LIST_COMPRESSION)) {
            try (var other = new InProcessApi(folder, Features.STANDARD.with(off, false))) {
                boolean responses = off != FeatureGate.API_RESPONSE_COMPRESSION;
                assertThat(create(other, "large", 140_000, "").fields().contains(GZIP))
                        .isEqualTo(responses);
                assertThat(watchFields(other, WATCH_LIST + BOOKMARKS).contains(GZIP))
                        .isEqualTo(!responses);
            }
        }
    }

    private static List<HttpField> watchFields(InProcessApi of, String query) {
        var watch = (Reply.Stream) get(of, query, JSON, "gzip");
        watch.source().stop();
        return watch.fields();
    }

    private static Reply create(InProcessApi in, String name, int bytes, String query) {
        String map =
                "{\"metadata\":{\"name\":\"%s\"},\"data\":{\"a\":\"%s\"}}"
                        .formatted(name, "x".repeat(bytes));
        Reply reply =
                in.send(
                        "POST",
                        MAPS + query,
                        Map.of("content-type", JSON, "accept-encoding", "gzip"),
                        map,
                        "admin");
        assertThat(reply.code()).isEqualTo(201);
        return reply;
    }

    private static Reply get(InProcessApi from, String rest, String type, String encoding) {
        return from.send(
                "GET",
                MAPS + rest,
                Map.of("accept", type, "accept-encoding", encoding),
                "",
                "admin");
    }

    private static byte[] body(Reply reply) throws InterruptedException {
        List<Message> all = new ArrayList<>();
        ((Reply.Chunked) reply).source().writeTo(all::addAll);
        return joined(all);
    }

    private static byte[] joined(List<Message> messages) {
        var bytes = new ByteArrayOutputStream();
        messages.forEach(
                each -> List.of(each.head(), each.body(), each.tail()).forEach(bytes::writeBytes));
        return bytes.toByteArray();
    }

    private static byte[] inflated(byte[] gzip) {
        try (var in = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            return in.readAllBytes();
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }
}
