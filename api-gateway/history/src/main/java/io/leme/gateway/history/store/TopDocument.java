package io.leme.gateway.history.store;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.time.HumanTime;
import io.leme.common.top.Amount;
import io.leme.common.top.ClientName;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.Ranking;
import io.leme.common.top.RowLimit;
import io.leme.common.top.SpaceUsage;
import io.leme.common.top.Traffic;
import io.leme.common.top.TrafficKind;
import io.leme.gateway.history.HistoryGroup;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Map;

/// Writes an object of the kind `Top`.
public final class TopDocument {
    static final String KIND = "Top";

    private final ObjectNode top;
    private final RowLimit limit;

    /// @param name of the store
    public TopDocument(String name, TopRequestOptions options) {
        this.top = HistoryGroup.object(KIND, name).put("prefix", text(options.grouping().prefix()));
        this.limit = options.limit();
    }

    public ObjectNode json() {
        return top;
    }

    public void addStore(StoreLoad load) {
        addPeriod(load.traffic());
        write(load.traffic().ranking(TrafficKind.WRITES), top.putObject("writes"));
        addReading(load.traffic(), top);
        write(load.traffic().ranking(TrafficKind.HELD_BACK), top.putObject("heldBack"));
        load.space().ifPresent(usage -> write(usage.limitedTo(limit), top.putObject("space")));
        for (long member : load.missingMembers()) {
            warn("member %x did not answer, so its clients are missing".formatted(member));
        }
    }

    void addGateway(Traffic traffic) {
        addPeriod(traffic);
        addReading(traffic, top.putObject("gateway"));
    }

    /// Adds the largest namespaces.
    void addNamespaces(Map<String, Long> bytes) {
        ArrayNode rows = top.putArray("namespaces");
        bytes.entrySet().stream()
                .sorted(
                        Map.Entry.<String, Long>comparingByValue()
                                .reversed()
                                .thenComparing(Map.Entry::getKey))
                .limit(limit.rows())
                .forEach(each ->
                        rows.addObject().put("name", each.getKey()).put("bytes", each.getValue()));
    }

    void warn(String text) {
        top.withArrayProperty("warnings").add(text);
    }

    /// Keeps the shorter one, by which a client knows whether to wait for more.
    private void addPeriod(Traffic traffic) {
        double seconds = rounded(traffic.seconds());
        top.put("seconds", Math.min(seconds, top.path("seconds").asDouble(seconds)));
    }

    private void addReading(Traffic traffic, ObjectNode json) {
        write(traffic.ranking(TrafficKind.READS), json.putObject("reads"));
        write(traffic.ranking(TrafficKind.WATCHES), json.putObject("watches"));
    }

    private void write(Ranking all, ObjectNode json) {
        Ranking ranking = all.limitedTo(limit);
        ArrayNode prefixes = json.putArray("prefixes");
        ranking.prefixes()
                .forEach((prefix, rate) ->
                        write(rate, prefixes.addObject().put("prefix", text(prefix))));
        ArrayNode clients = json.putArray("clients");
        ranking.clients().forEach((name, rate) -> write(rate, write(name, clients.addObject())));
        ranking.summary()
                .ifPresent(summary -> {
                    write(summary.total(), json.putObject("total"));
                    write(summary.error(), json.putObject("error"));
                    json.put("sampled", summary.sampled());
                });
    }

    private static void write(Amount rate, ObjectNode json) {
        json.put("perSecond", rounded(rate.count()))
                .put("bytesPerSecond", Math.round(rate.bytes()));
    }

    private static ObjectNode write(ClientName name, ObjectNode json) {
        json.put("user", name.user())
                .put("client", name.client())
                .put("address", name.address())
                .put("via", name.via());
        return json.removeIf(value -> value.asText().isEmpty());
    }

    private static void write(SpaceUsage usage, ObjectNode json) {
        json.put("time", HumanTime.format(usage.time(), ZoneOffset.UTC))
                .put("complete", usage.complete())
                .put("sampled", usage.sampled());
        ArrayNode prefixes = json.putArray("prefixes");
        usage.prefixes()
                .forEach((prefix, size) ->
                        write(size, prefixes.addObject().put("prefix", text(prefix))));
        usage.summary()
                .ifPresent(summary -> {
                    write(summary.total(), json.putObject("total"));
                    json.put("errorBytes", summary.errorBytes());
                });
    }

    private static void write(SpaceUsage.Size size, ObjectNode json) {
        json.put("keys", size.keys())
                .put("bytes", size.bytes())
                .put("historyBytes", size.historyBytes());
    }

    private static double rounded(double value) {
        return Math.round(value * 100) / 100.0;
    }

    /// A prefix that is not UTF-8 has `\xNN` for each byte outside of ASCII.
    private static String text(String prefix) {
        byte[] bytes = KeyGrouping.bytes(prefix);
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException _) {
            var text = new StringBuilder();
            for (byte each : bytes) {
                text.append(
                        each < 0
                                ? "\\x" + HexFormat.of().toHexDigits(each)
                                : Character.toString(each));
            }
            return text.toString();
        }
    }
}
