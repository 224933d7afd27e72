package io.leme.launcher.terminal.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.time.HumanTime;
import io.leme.launcher.terminal.text.Terminal;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Calls the group `history.leme.io`, and adds to its errors what the user can do about them.
public final class HistoryClient {
    public static final String API_VERSION = "history.leme.io/v1alpha1";
    public static final ApiPath GROUP = new ApiPath("/apis/" + API_VERSION);

    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    private final ClusterConnection api;
    private final Terminal terminal;

    public HistoryClient(ClusterConnection api, Terminal terminal) {
        this.api = api;
        this.terminal = terminal;
    }

    /// A name of a moment that, unlike `now`, means the same in several requests. A time is kept
    /// once a later revision exists, because the ages in a table count from it.
    public String fixed(String moment) {
        String revision = revision(moment);
        return moment.contains(":") && !revision.equals(revision("now")) ? moment : revision;
    }

    public String revision(String moment) {
        return moment(moment).path("revision").asText();
    }

    public ObjectNode moment(String name) {
        return get(GROUP.child("moments").child(name));
    }

    /// The oldest moment; empty if the user may not see it.
    public Optional<ObjectNode> oldest() {
        try {
            return Optional.of(api.get(GROUP.child("moments").child("oldest")));
        } catch (RefusedRequest _) {
            return Optional.empty();
        }
    }

    /// The local clock, or the server's if they differ, because the history has the server's times.
    public Clock clock() {
        Clock local = terminal.clock();
        return oldest().map(moment -> moment.path("serverTime").textValue())
                .map(time -> Duration.between(local.instant(), Instant.parse(time)))
                .filter(offset -> offset.abs().compareTo(CLOCK_SKEW) > 0)
                .map(offset -> Clock.offset(local, offset))
                .orElse(local);
    }

    /// Such as "The history begins at 2026-12-26T09:30:11.004Z (revision 1)."
    public String beginning(ObjectNode oldest) {
        return "The history begins at " + describe(oldest) + ".";
    }

    /// Its local time, if it has one, and its revision.
    public String describe(ObjectNode moment) {
        String revision = "revision " + moment.path("revision").asText();
        if (!moment.hasNonNull("time")) {
            return revision;
        }
        Instant time = Instant.parse(moment.path("time").asText());
        return HumanTime.format(time, terminal.clock().getZone()) + " (" + revision + ")";
    }

    /// The path of an ordinary get or list at a moment.
    public static ApiPath at(String moment, ApiPath ordinary) {
        return new ApiPath(
                GROUP.child("moments").child(moment).child("objects").text() + ordinary.text());
    }

    public ObjectNode get(ApiPath path) {
        return explained(() -> api.get(path));
    }

    public ObjectNode post(ApiPath path, ObjectNode body) {
        return explained(() -> api.post(path, body));
    }

    /// Reads the pages of a list for as long as there are more and `reader` returns true.
    public void readPages(ApiPath path, String accept, Predicate<ObjectNode> reader) {
        String token = "";
        do {
            ApiPath next = path.with("continue", token);
            ObjectNode page = explained(() -> api.get(next, accept));
            token = reader.test(page) ? page.path("metadata").path("continue").asText("") : "";
        } while (!token.isEmpty());
    }

    private ObjectNode explained(Supplier<ObjectNode> call) {
        try {
            return call.get();
        } catch (RefusedRequest refused) {
            throw explanation(refused);
        }
    }

    private TerminalFailure explanation(RefusedRequest refused) {
        if (refused.code() == HttpURLConnection.HTTP_NOT_FOUND && !isServed()) {
            return new TerminalFailure(
                    api.server() + " keeps no history of objects",
                    "Start the gateway with --history-retention, such as"
                            + " --history-retention=24h,1GiB.");
        }
        String advice =
                switch (refused.code()) {
                    case HttpURLConnection.HTTP_GONE ->
                            oldest().map(each -> beginning(each) + " ").orElse("")
                                    + "The gateway's --history-retention says how much is kept.";
                    case HttpURLConnection.HTTP_FORBIDDEN ->
                            "You need a ClusterRole for the group history.leme.io, and"
                                    + " permission to read the objects themselves.";
                    default -> refused.advice();
                };
        return refused.withAdvice(advice);
    }

    private boolean isServed() {
        try {
            return api.get(GROUP).path("resources").findValuesAsText("name").contains("changes");
        } catch (RefusedRequest refused) {
            return refused.code() != HttpURLConnection.HTTP_NOT_FOUND;
        }
    }
}
