package io.leme.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class JsonLogTest {
    @Test
    void eachEventAndEachPrintedLineIsOneObject() throws IOException {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        var output = new ByteArrayOutputStream();
        JsonLog.install(context, output);
        Logger log = context.getLogger("test");

        log.warn("a \"{}\"\nb\u0001\\", "ä");
        log.error("failed", new IOException("disk full"));
        JsonLog.lines(log::info).println("ready");

        List<JsonNode> lines = new ArrayList<>();
        for (String line : output.toString(StandardCharsets.UTF_8).lines().toList()) {
            lines.add(new ObjectMapper().readTree(line));
        }
        assertThat(lines)
                .extracting(line -> line.path("msg").asText())
                .containsExactly("a \"ä\"\nb\u0001\\", "failed", "ready");
        assertThat(lines.getFirst().fieldNames())
                .toIterable()
                .containsExactly("ts", "caller", "msg", "v");
        assertThat(lines.getFirst().path("caller").asText()).startsWith("JsonLogTest.java:");
        assertThat(lines.get(1).has("v")).isFalse();
        assertThat(lines.get(1).path("err").asText()).contains("disk full");
    }
}
