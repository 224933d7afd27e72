package io.leme.gateway.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.fixtures.Eventually;
import io.leme.gateway.http.Message;
import io.leme.gateway.http.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test runs with a reader that blocks, as for a WebSocket, and with one that polls, as an
/// event loop does.
class WatchFaultsTest {
    private static final String END = "end";

    private final FaultyApi api = new FaultyApi();
    private final List<Reply.Source> open = new ArrayList<>();

    @AfterEach
    void close() {
        open.forEach(Reply.Source::stop);
        api.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLagReachesAnOpenWatchKeepsTheOrderAndEndsWithItsRule(boolean polls) throws Exception {
        BlockingQueue<String> events = watch(api.user, "", polls);
        BlockingQueue<String> others = watch("other", "", polls);
        String rule = api.rule("'fault': 'WatchLag', 'duration': '1h'", "'names': ['b']");
        List.of("a", "b", "c").forEach(name -> api.put(name, "1"));

        assertThat(take(others, 3)).containsExactly("ADDED a", "ADDED b", "ADDED c");
        assertThat(events.take()).isEqualTo("ADDED a");
        Eventually.eventually(() -> !api.faults(rule).isEmpty());
        assertThat(events).isEmpty();
        api.admin("DELETE", rule, "");
        assertThat(take(events, 2)).containsExactly("ADDED b", "ADDED c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBrokenWatchCanBeResumed(boolean polls) throws Exception {
        String from = "&resourceVersion=" + api.put("a", "1").version();
        BlockingQueue<String> events = watch(api.user, from, polls);
        api.rule("'fault': 'WatchBreak', 'count': 1");
        api.put("a", "2");

        assertThat(events.take()).isEqualTo(END);
        assertThat(watch(api.user, from, polls).take()).isEqualTo("MODIFIED a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatchExpiresInPlaceOfADeletion(boolean polls) throws Exception {
        BlockingQueue<String> events =
                watch(api.user, "&resourceVersion=" + api.put("a", "1").version(), polls);
        String rule = api.rule("'fault': 'WatchExpired', 'duration': '10ms'");
        api.admin("DELETE", api.maps + "/a", "");

        assertThat(take(events, 2)).containsExactly("ERROR 410", END);
        assertThat(api.faults(rule)).singleElement().asString().contains("DELETED configmaps");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatchThatWasAboutToExpireGoesOnWithoutItsRule(boolean polls) throws Exception {
        BlockingQueue<String> events = watch(api.user, "", polls);
        String rule = api.rule("'fault': 'WatchExpired', 'duration': '1h'");
        api.put("a", "1");
        Eventually.eventually(() -> !api.faults(rule).isEmpty());

        api.admin("DELETE", rule, "");

        assertThat(events.take()).isEqualTo("ADDED a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaggingWatchEndsWhenItsClientLeaves(boolean polls) throws Exception {
        BlockingQueue<String> events = watch(api.user, "", polls);
        String rule = api.rule("'fault': 'WatchLag', 'duration': '1h'");
        api.put("a", "1");
        Eventually.eventually(() -> !api.faults(rule).isEmpty());

        open.getFirst().stop();

        assertThat(events.take()).isEqualTo(END);
    }

    @Test
    void chaosSparesTheInitialState() throws Exception {
        IntStream.range(0, 30).forEach(i -> api.put("m" + i, "1"));
        String rule = api.rule("'fault': 'Chaos', 'seed': 1");

        assertThat(take(watch(api.user, "&allowWatchBookmarks=true", true), 31).getLast())
                .startsWith("BOOKMARK");
        assertThat(api.faults(rule)).noneMatch(line -> line.contains("(event"));
    }

    private static List<String> take(BlockingQueue<String> events, int count) throws Exception {
        List<String> taken = new ArrayList<>();
        while (taken.size() < count && !taken.contains(END)) {
            taken.add(events.take());
        }
        return taken;
    }

    private BlockingQueue<String> watch(String user, String query, boolean polls) {
        var stream =
                (Reply.Stream)
                        FaultyApi.send(user, "GET", api.maps + "?watch=true" + query, "").reply();
        open.add(stream.source());
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        Reply.Sink sink =
                messages -> {
                    messages.forEach(message -> events.add(describe(message)));
                    return true;
                };
        Thread.startVirtualThread(() -> {
            try {
                if (polls) {
                    poll(stream.source().nonBlocking().orElseThrow(), sink);
                } else {
                    stream.source().writeTo(sink);
                }
                events.add(END);
            } catch (InterruptedException | RuntimeException e) {
                events.add(e.toString());
            }
        });
        return events;
    }

    private static void poll(Reply.NonBlockingSource source, Reply.Sink sink)
            throws InterruptedException {
        var ready = new Semaphore(0);
        source.open(ready::release);
        var state = Reply.NonBlockingSource.State.MORE;
        while (state != Reply.NonBlockingSource.State.ENDED) {
            if (state == Reply.NonBlockingSource.State.WAITING) {
                ready.acquire();
            }
            List<Message> messages = new ArrayList<>();
            state = source.take(messages);
            boolean _ = sink.write(messages);
        }
        source.close();
    }

    private static String describe(Message message) {
        JsonNode event = FaultyApi.parse(message.text());
        return event.path("type").asText()
                + " "
                + event.at("/object/metadata/name").asText(event.at("/object/code").asText());
    }
}
