package io.leme.gateway.audit;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.audit.sink.AuditSink;
import io.leme.gateway.audit.sink.Delivery;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.memory.MemoryBudget;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An audit trail whose log is in memory, in the mode `blocking-strict`.
public final class RecordingTrail implements AuditSink {
    public static final Instant NOW = Instant.parse("2026-01-02T03:04:05.000670Z");
    public static final int MAX_LIST_BYTES = 4096;

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final RequestMetrics scraped = new RequestMetrics(() -> 0);
    private final AuditTrail trail;
    private volatile boolean failing;
    private volatile Instant now = NOW;

    /// Records every request at one level, but not its stage `RequestReceived`.
    public RecordingTrail(AuditLevel level) {
        this(
                new AuditPolicy.Scope(level, Set.of(AuditStage.REQUEST_RECEIVED), false),
                AuditBackend.Format.JSON_LINE,
                Long.MAX_VALUE);
    }

    public RecordingTrail(AuditPolicy.Scope scope, AuditBackend.Format format, long maxEventBytes) {
        var metrics = new AuditMetrics(scraped);
        var all =
                new AuditRule(Set.of(), Set.of(), Set.of(), List.of(), Set.of(), List.of(), scope);
        Delivery delivery =
                Delivery.open(
                        this,
                        new AuditSettings.Mode.Blocking(true),
                        Long.MAX_VALUE,
                        new MemoryBudget(1 << 30, System::nanoTime),
                        metrics);
        var backend = new AuditBackend(format, maxEventBytes, delivery, metrics);
        trail =
                new AuditTrail(
                        new AuditTrail.Parts(
                                new AuditPolicy(List.of(all)),
                                List.of(backend),
                                MAX_LIST_BYTES,
                                metrics,
                                () -> now));
    }

    public AuditTrail trail() {
        return trail;
    }

    public void failWrites() {
        failing = true;
    }

    public void advance(Duration time) {
        now = now.plus(time);
    }

    public String metrics() {
        return scraped.scrape();
    }

    public List<String> lines() {
        return lines;
    }

    public List<JsonNode> events() {
        return lines.stream().map(RecordingTrail::parse).toList();
    }

    /// For each event the values at some JSON pointers, with spaces between them.
    public List<String> shown(String... pointers) {
        return events().stream()
                .map(event ->
                        Stream.of(pointers)
                                .map(each -> event.at(each).asText("-"))
                                .collect(Collectors.joining(" ")))
                .toList();
    }

    private static JsonNode parse(String line) {
        try {
            return JsonText.parseStored(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void write(List<byte[]> events) throws IOException {
        if (failing) {
            throw new IOException("No space left on device");
        }
        events.forEach(each -> lines.add(new String(each, StandardCharsets.UTF_8)));
    }

    @Override
    public String plugin() {
        return "log";
    }
}
