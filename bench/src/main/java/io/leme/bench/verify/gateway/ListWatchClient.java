package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.gateway.ListWatchCheck.ListAndWatch;
import io.leme.bench.verify.gateway.ListWatchCheck.SeenEvent;
import io.leme.bench.verify.recording.Recording;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// Lists the config maps in one of the ways of client-go, and then watches them. Each page and each
/// resumed watch goes to the next gateway.
final class ListWatchClient {
    private static final int MAX_WATCHES_AFTER_A_LIST = 6;

    /// The last bookmark of a watch comes two seconds before its end.
    private static final int MAX_WATCH_SECONDS = 3;

    private static final int GONE = 410;

    private final List<GatewayCaller> gateways;
    private final Recording recording;
    private final RandomGenerator random;
    private Map<String, ConfigMapState> items = Map.of();
    private List<SeenEvent> events = List.of();
    private int turn;
    private String color = "";

    /// 0 until the list is complete.
    private long listVersion;

    private long listNanos;
    private boolean expired;
    private volatile long reached;

    ListWatchClient(List<GatewayCaller> gateways, Recording recording, RandomGenerator random) {
        this.gateways = List.copyOf(gateways);
        this.recording = recording;
        this.random = random;
    }

    /// The version up to which this client has seen everything.
    long reached() {
        return reached;
    }

    /// One list, and the watches after it.
    void step() throws InterruptedException {
        items = new HashMap<>();
        events = new ArrayList<>();
        listVersion = 0;
        expired = false;
        color = random.nextBoolean() ? "" : ConfigMapClient.COLORS.getFirst();
        try {
            list();
            for (int left = 1 + random.nextInt(MAX_WATCHES_AFTER_A_LIST);
                    left > 0 && listVersion > 0 && !expired;
                    left--) {
                watch("resourceVersion=" + reached);
            }
        } finally {
            if (listVersion > 0) {
                recording.add(new ListAndWatch(listNanos, color, listVersion, items, events));
            }
        }
    }

    private void list() throws InterruptedException {
        // Consistent, cached, paged or streamed.
        switch (random.nextInt(4)) {
            case 0 -> readPages("resourceVersion=");
            case 1 -> readPages("resourceVersion=0");
            case 2 -> readPages("limit=2");
            default -> watch("sendInitialEvents=true&resourceVersionMatch=NotOlderThan");
        }
    }

    private void readPages(String query) throws InterruptedException {
        ApiAnswer first = nextGateway().get(path(query));
        for (ApiAnswer page = first; page.succeeded(); ) {
            items.putAll(ConfigMapState.itemsOf(page.body()));
            String token = page.body().at("/metadata/continue").asText();
            if (token.isEmpty()) {
                completeList(first.version());
                return;
            }
            String next = query + "&continue=" + URLEncoder.encode(token, StandardCharsets.UTF_8);
            page = nextGateway().get(path(next));
        }
    }

    private void completeList(long version) {
        listVersion = version;
        listNanos = System.nanoTime();
        reached = version;
    }

    private void watch(String query) throws InterruptedException {
        int seconds = 1 + random.nextInt(MAX_WATCH_SECONDS);
        nextGateway().watch(path(query + "&allowWatchBookmarks=true"), seconds, this::receive);
    }

    private void receive(JsonNode event) {
        String type = event.path("type").asText();
        JsonNode object = event.path("object");
        if (type.isEmpty() || type.equals("ERROR")) {
            expired |= (type.isEmpty() ? event : object).path("code").asInt() == GONE;
            return;
        }
        ConfigMapState state = ConfigMapState.of(object);
        if (listVersion > 0) {
            events.add(new SeenEvent(type, state));
            reached = state.version();
        } else if (type.equals("BOOKMARK")) {
            completeList(state.version());
        } else {
            items.put(state.name(), state);
        }
    }

    private String path(String query) {
        String selector = color.isEmpty() ? "" : "&labelSelector=color%3D" + color;
        return ConfigMapClient.PATH + "?" + query + selector;
    }

    private GatewayCaller nextGateway() {
        return gateways.get(turn++ % gateways.size());
    }
}
