package io.leme.launcher.terminal.top;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.cli.Printable;
import io.leme.common.top.RowLimit;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Style;
import io.leme.machinery.meta.JsonFields;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Lays out one report as lines.
///
/// @param top an object of the kind `Top`
/// @param store one of the kind `Store`
/// @param notes are shown like the warnings of `top`
public record TopFrame(
        String title,
        ZonedDateTime time,
        ObjectNode top,
        Optional<ObjectNode> store,
        RowLimit limit,
        List<String> notes) {
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final String RATES = "WRITE/s  B/s  READ/s  B/s EVENT/s  B/s ";
    private static final String SIZES = "        KEYS        BYTES      HISTORY ";

    /// The room for a frame.
    public record Size(int columns, int lines) {
        public static final Size UNLIMITED = new Size(Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    public TopFrame withNote(String note) {
        return new TopFrame(title, time, top, store, limit, List.of(note));
    }

    /// @param out styles the lines
    public List<String> lines(Size size, Output out) {
        List<String> lines = new ArrayList<>();
        lines.add(out.styled(Style.BOLD, cut(headline(), size)));
        store.ifPresent(known -> lines.add(cut(members(known), size)));
        remarks().forEach(remark -> lines.add(out.styled(Style.YELLOW, cut(remark, size))));
        lines.add(out.styled(Style.DIM, cut(RATES.stripTrailing(), size)));

        List<TopSection> sections = sections();
        boolean hasSpace = top.has("space");
        int[] shown =
                share(sections, size.lines() - lines.size() - sections.size() - (hasSpace ? 1 : 0));
        for (int i = 0; i < shown.length; i++) {
            TopSection section = sections.get(i);
            if (hasSpace && i == shown.length - 1) {
                lines.add(out.styled(Style.DIM, cut(SIZES.stripTrailing(), size)));
            }
            String totals =
                    section.total()
                            .map(TopSection.Figures::cells)
                            .orElse(" ".repeat(RATES.length()));
            lines.add(out.styled(Style.BOLD, cut(totals + " " + section.title(), size)));
            section.rows().stream().limit(shown[i]).forEach(row -> lines.add(line(row, size)));
        }
        return lines.subList(0, Math.min(lines.size(), size.lines()));
    }

    private String headline() {
        double seconds = top.path("seconds").asDouble();
        String period =
                seconds == 0
                        ? "counting begins"
                        : String.format(Locale.ROOT, "rates over %.1f s", seconds);
        return "%s, %s, %s".formatted(time.format(CLOCK), period, title);
    }

    private static String members(ObjectNode store) {
        if (!store.has("revision")) {
            return "no member answers";
        }
        String id = store.path("leader").asText();
        String leader = JsonFields.find(store.path("members"), "id", id).path("name").asText(id);
        int count = store.path("members").size();
        return "%d member%s, %s, revision %s, %sB on disk"
                .formatted(
                        count,
                        count == 1 ? "" : "s",
                        id.isEmpty() ? "no leader" : "leader " + leader,
                        store.path("revision").asText(),
                        TopCells.figure(store.path("sizeBytes").asDouble(), true));
    }

    private List<String> remarks() {
        List<String> remarks = new ArrayList<>(notes);
        store.map(known -> known.at("/follow/warning").textValue()).ifPresent(remarks::add);
        top.path("warnings").forEach(warning -> remarks.add(warning.asText()));
        if (top.findValue("total") == null) {
            remarks.add("only what you may read is shown, without totals");
        }
        double error =
                top.findValues("error").stream()
                        .mapToDouble(each -> each.path("perSecond").asDouble())
                        .max()
                        .orElse(0);
        if (error > 0) {
            remarks.add(
                    "too many prefixes or clients: a row may lack up to %s/s"
                            .formatted(TopCells.figure(error, false)));
        }
        double bytes = top.path("space").path("errorBytes").asDouble();
        if (bytes > 0) {
            remarks.add(
                    "too many prefixes: a size may lack up to %sB"
                            .formatted(TopCells.figure(bytes, true)));
        }
        return remarks;
    }

    private List<TopSection> sections() {
        List<TopSection> sections = new ArrayList<>();
        if (top.has("writes")) {
            addTraffic("STORE", top, sections);
        }
        if (!top.at("/heldBack/clients").isEmpty()) {
            sections.add(TopSection.heldBack(top.path("heldBack")));
        }
        if (top.has("gateway")) {
            addTraffic("GATEWAY", top.path("gateway"), sections);
        }
        if (!top.path("namespaces").isEmpty()) {
            sections.add(TopSection.namespaces(top.path("namespaces")));
        }
        JsonNode space = top.path("space");
        if (space.isObject()) {
            sections.add(TopSection.space(spaceTitle(space), space));
        }
        return sections;
    }

    private String spaceTitle(JsonNode space) {
        if (!space.path("complete").asBoolean()) {
            return "SPACE (scan not complete)";
        }
        return "SPACE at "
                + Instant.parse(space.path("time").asText()).atZone(time.getZone()).format(CLOCK)
                + (space.path("sampled").asBoolean() ? " (history sampled)" : "");
    }

    private void addTraffic(String server, JsonNode rankings, List<TopSection> sections) {
        boolean sampled =
                Stream.of("writes", "reads", "watches")
                        .anyMatch(kind -> rankings.path(kind).path("sampled").asBoolean());
        String prefixes = server + " BY PREFIX" + (sampled ? " (sampled)" : "");
        sections.add(TopSection.traffic(prefixes, rankings, "prefixes", limit.byBytes()));
        sections.add(
                TopSection.traffic(server + " BY CLIENT", rankings, "clients", limit.byBytes()));
    }

    /// Gives the sections a line each in turn, so that short ones leave their room to the others.
    private int[] share(List<TopSection> sections, int room) {
        int[] shown = new int[sections.size()];
        int left = room;
        for (int round = 0; round < limit.rows(); round++) {
            for (int i = 0; i < shown.length; i++) {
                if (left > 0 && round < sections.get(i).rows().size()) {
                    shown[i]++;
                    left--;
                }
            }
        }
        return shown;
    }

    private static String line(TopSection.Row row, Size size) {
        String figures = row.figures().cells() + " ";
        int room = size.columns() - figures.length();
        List<String> names = row.names();
        while (names.size() > 1 && TopCells.width(Printable.of(String.join(" ", names))) > room) {
            names = names.subList(0, names.size() - 1);
        }
        return cut(figures + TopCells.fitted(String.join(" ", names), room), size);
    }

    private static String cut(String text, Size size) {
        return TopCells.start(Printable.of(text), size.columns());
    }
}
