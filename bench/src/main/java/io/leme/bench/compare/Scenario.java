package io.leme.bench.compare;

import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.report.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One load on a cluster of one size. Its text form is `put:3:256` (kind, members, in flight), or
/// `watch:3:8:1000` for kinds that have a size. Under the conditions of production it is
/// `open:2:1000:3000` (kind, round trip, load, bytes of a value), or `beside:locks`.
///
/// @param load requests a second if they arrive at random times, else requests in flight
public record Scenario(
        ScenarioKind kind,
        int members,
        int load,
        int size,
        int roundTripMillis,
        Neighbour neighbour) {
    private static final Pattern FORM =
            Pattern.compile("([a-z-]+):([135]):([1-9]\\d{0,4})(?::([1-9]\\d{0,7}))?");

    private static final Pattern PRODUCTION_FORM =
            Pattern.compile("([a-z-]+):(\\d{1,3}):([1-9]\\d{0,4})(?::([1-9]\\d{0,5}))?");

    private static final int PRODUCTION_MEMBERS = 3;

    /// Bounds the memory of the driver while a server stalls.
    private static final int MAX_OPEN_IN_FLIGHT = 10_000;

    private static final int QUIET_RATE = 50;
    private static final String BESIDE = "beside:";
    private static final int MIN_WARM_UP_IN_FLIGHT = 64;

    public Scenario {
        // After the loss of a leader, the others have to elect a new one.
        if (members < 3 && kind.changesLeader()) {
            throw new IllegalArgumentException(kind.word() + " needs 3 members, not " + members);
        }
    }

    /// Those that run by default.
    static final List<String> COMMON =
            List.of(
                    ("open:2:100:3000 open:2:300:3000 open:2:1000:3000 open:2:300:300 "
                                    + "open:2:300:30000 open:10:1000:3000 open:40:500:3000 "
                                    + "rolling-restart put:3:256 get:3:256 watch:3:8:100")
                            .split(" "));

    /// All scenarios that the project publishes results of, in the order of its table.
    private static final String TABLE =
            """
            open:0:100:3000 open:2:100:3000 open:2:300:3000 open:2:1000:3000
            open:2:300:300 open:2:300:30000 open:10:1000:3000 open:40:500:3000 read:2:2000
            closed:0:6:1000 closed:2:6:1000 closed:2:24:1000 closed:0:256:256 closed:0:64:30000
            rolling-restart beside
            put:3:256 put:3:1000 put:3:1 put:1:256 put-open:3:1000:70 rest-put:3:256 txn:3:256
            get:3:256 range:3:8:10000 range-stream:3:8:10000 count:1:1:1000000
            watch:1:8:100 watch:1:8:1000 watch:1:8:4000 watch:3:8:1000 watch-in-turn:3:8:1000
            watchers:1:8:100000 catch-up:1:8:1000000 stalled-watch:3:256
            keep-alive:3:256 large:1:256:20000000 failover:3:5000:5 move-leader:3:5000:100
            start:1:1 start:3:1 cold:3:256 cold:1:256
            """;

    /// A gateway lets nobody compact or download a snapshot.
    boolean runsOn(ServerProgram.Kind server) {
        boolean administers = neighbour == Neighbour.QUEUE || neighbour == Neighbour.SNAPSHOTS;
        return kind.runsOn(server) && !(administers && server == ServerProgram.Kind.GATEWAY);
    }

    /// The pace, for the kinds whose pace does not depend on the plan.
    Pace pace() {
        return kind.hasRandomArrivals()
                ? new Pace.OpenLoop(load, MAX_OPEN_IN_FLIGHT, Pace.Arrivals.RANDOM)
                : new Pace.ClosedLoop(load, kind == ScenarioKind.WATCH_IN_TURN);
    }

    Optional<Sample.LoadPoint> point() {
        return kind == ScenarioKind.OPEN
                ? Optional.of(new Sample.LoadPoint(roundTripMillis, load, size))
                : Optional.empty();
    }

    /// Whether `next` can run on the clusters of this scenario. Restarted members are no longer
    /// warm.
    boolean sharesClustersWith(Scenario next) {
        return kind.isProduction()
                && next.kind.isProduction()
                && kind != ScenarioKind.ROLLING_RESTART;
    }

    /// The closed loop of the warm-up of clusters that last for all rounds.
    ///
    /// It has more in flight than the measurement, because with one operation at a time a JVM would
    /// need hours to reach the call counts at which it compiles. Watch scenarios keep their number:
    /// a few puts already cause much work, and more would share log entries, so that the code for
    /// an entry would stay uncompiled.
    Pace warmUpPace() {
        boolean same =
                EnumSet.of(ScenarioKind.WATCH, ScenarioKind.WATCH_IN_TURN, ScenarioKind.COUNT)
                        .contains(kind);
        return new Pace.ClosedLoop(same ? load : Math.max(load, MIN_WARM_UP_IN_FLIGHT));
    }

    /// Parses scenarios; `all` stands for the whole table, and `beside` for all neighbours.
    public static List<Scenario> parseAll(List<String> texts) {
        List<Scenario> all = new ArrayList<>();
        for (String text : texts) {
            switch (text) {
                case "all" -> all.addAll(parseAll(List.of(TABLE.split("\\s+"))));
                case "beside" ->
                        Stream.of(Neighbour.values()).map(Scenario::beside).forEach(all::add);
                case "rolling-restart" -> all.add(parse("rolling-restart:2:1000:3000"));
                default -> all.add(parse(text));
            }
        }
        return all;
    }

    private static Scenario beside(Neighbour neighbour) {
        ScenarioKind kind = ScenarioKind.BESIDE;
        return new Scenario(kind, PRODUCTION_MEMBERS, QUIET_RATE, kind.defaultSize, 0, neighbour);
    }

    static Scenario parse(String text) {
        if (text.startsWith(BESIDE)) {
            return beside(Neighbour.of(text.substring(BESIDE.length())));
        }
        Optional<ScenarioKind> kind = ScenarioKind.of(text.split(":", 2)[0]);
        boolean production = kind.filter(ScenarioKind::isProduction).isPresent();
        Matcher form = (production ? PRODUCTION_FORM : FORM).matcher(text);
        if (kind.isEmpty()
                || !form.matches()
                || (form.group(4) != null && kind.get().size().isEmpty())) {
            String right =
                    production ? "ROUND_TRIP_MS:LOAD[:VALUE_BYTES]" : "MEMBERS:IN_FLIGHT[:SIZE]";
            throw new IllegalArgumentException(
                    "a scenario is KIND:%s, not %s; %s".formatted(right, text, kinds()));
        }
        int first = Integer.parseInt(form.group(2));
        int load = Integer.parseInt(form.group(3));
        int size = form.group(4) == null ? kind.get().defaultSize : Integer.parseInt(form.group(4));
        return production
                ? new Scenario(kind.get(), PRODUCTION_MEMBERS, load, size, first, Neighbour.NOBODY)
                : new Scenario(kind.get(), first, load, size, 0, Neighbour.NOBODY);
    }

    /// Lists the kinds and the units of their sizes, for messages.
    private static String kinds() {
        return Arrays.stream(ScenarioKind.values())
                .map(kind -> kind.word() + kind.size().map(what -> " (" + what + ")").orElse(""))
                .collect(Collectors.joining(", ", "kinds (with the unit of SIZE): ", ""));
    }

    public String title() {
        List<String> words = new ArrayList<>();
        words.add(kind.word() + (kind == ScenarioKind.BESIDE ? " " + neighbour.word() : ""));
        words.add(members + (members == 1 ? " member" : " members"));
        if (kind.isProduction()) {
            words.add("round trip " + roundTripMillis + " ms");
        }
        if (kind != ScenarioKind.START) {
            words.add(load + (kind.hasRandomArrivals() ? " a second" : " in flight"));
        }
        kind.size().ifPresent(what -> words.add(String.format(Locale.ROOT, "%,d %s", size, what)));
        return String.join(", ", words);
    }
}
