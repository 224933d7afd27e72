package io.leme.launcher.terminal.top;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.top.RowLimit;
import io.leme.launcher.terminal.text.Output;
import java.io.IOException;
import java.io.OutputStream;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopFrameTest {
    private static final String TOP =
            """
            {"seconds": 7.5,
             "writes": {
               "prefixes": [{"prefix": "/a/", "perSecond": 41.2, "bytesPerSecond": 151204},
                            {"prefix": "/b/\\u001b[2J\\n", "perSecond": 0.4, "bytesPerSecond": 9}],
               "clients": [{"user": "system:serviceaccount:kube-system:deployment-controller",
                            "client": "leme", "perSecond": 41.6, "bytesPerSecond": 151213}],
               "total": {"perSecond": 41.6, "bytesPerSecond": 151213}},
             "reads": {
               "prefixes": [{"prefix": "/a/", "perSecond": 1200, "bytesPerSecond": 999600}],
               "clients": [{"client": "etcdctl", "address": "10.0.0.7",
                            "perSecond": 1200, "bytesPerSecond": 999600}]},
             "space": {"complete": true, "time": "2026-03-02T13:04:52.000Z",
               "prefixes": [{"prefix": "/a/", "keys": 5000, "bytes": 18350080, "historyBytes": 7}]}}
            """;

    @Test
    void theRatesOfAPrefixOrClientShareALine() throws IOException {
        String expected =
                """
                14:05:00, rates over 7.5 s, here
                WRITE/s  B/s  READ/s  B/s EVENT/s  B/s
                     42 151k       -    -       -    -  STORE BY PREFIX
                     41 151k    1.2k 1.0M       -    -  /a/
                    0.4    9       -    -       -    -  /b/\\u001b[2J\\n
                                                        STORE BY CLIENT
                      -    -    1.2k 1.0M       -    -  etcdctl 10.0.0.7
                     42 151k       -    -       -    -  system:serviceaccou..ployment-controller
                        KEYS        BYTES      HISTORY
                                                        SPACE at 14:04:52
                        5.0k          18M            7  /a/
                """;

        assertThat(lines(top(), 80, 24)).isEqualTo(expected.lines().toList());
    }

    @Test
    void clientsThatAreHeldBackHaveASection() throws IOException {
        ObjectNode top = top();
        top.withArray("/heldBack/clients").addObject().put("client", "backup").put("perSecond", 12);

        assertThat(lines(top, 80, 24))
                .map(String::strip)
                .containsSequence("HELD BACK BY THE STORE", "12 calls/s  backup");
    }

    @ParameterizedTest
    @CsvSource({"80, 23", "60, 12", "20, 3", "1, 0"})
    void aFrameFitsItsWindow(int columns, int height) throws IOException {
        ObjectNode top = top();
        ArrayNode prefixes = top.withArray("/writes/prefixes");
        for (int i = 0; i < 100; i++) {
            prefixes.addObject().put("prefix", "/" + "鍵".repeat(i)).put("perSecond", 1e15);
        }

        List<String> lines = lines(top, columns, height);

        assertThat(lines).hasSize(height).allMatch(line -> TopCells.width(line) <= columns);
        if (height > 10) {
            assertThat(lines.getLast())
                    .as("a long list leaves room for the others")
                    .endsWith("/a/");
        }
    }

    private static ObjectNode top() throws IOException {
        return (ObjectNode) new ObjectMapper().readTree(TOP);
    }

    private static List<String> lines(ObjectNode top, int columns, int height) {
        return new TopFrame(
                        "here",
                        ZonedDateTime.parse("2026-03-02T14:05+01:00"),
                        top,
                        Optional.empty(),
                        new RowLimit(256, false),
                        List.of())
                .lines(
                        new TopFrame.Size(columns, height),
                        new Output(OutputStream.nullOutputStream(), false));
    }
}
