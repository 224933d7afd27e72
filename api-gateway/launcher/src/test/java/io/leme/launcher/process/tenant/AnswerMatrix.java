package io.leme.launcher.process.tenant;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// The answers of kube-apiserver in `matrix.txt`, whose head explains its lines.
final class AnswerMatrix {
    private static final Path FILE = TenantCluster.FOLDER.resolve("matrix.txt");
    private static final String INDENT = "  ";
    private static final String ALL_OTHERS = "*";
    private static final int FORBIDDEN = 403;
    private static final int LINE_LENGTH = 150;
    private static final int SENDERS = 4;

    private AnswerMatrix() {}

    /// A request to one target, with the status for each caller.
    record Row(MatrixRequest request, Target target, List<Integer> codes) {}

    /// The rows of the request lines in which the pattern is found.
    static List<Row> read(List<Target> targets, Pattern lines) throws IOException {
        Map<MatrixRequest, Map<String, List<Integer>>> answers = new LinkedHashMap<>();
        Map<String, List<Integer>> current = new HashMap<>();
        for (String line : Files.readAllLines(FILE)) {
            if (line.startsWith(INDENT)) {
                List<String> words = List.of(line.strip().split(" +", -1));
                int callers = Caller.values().length;
                List<Integer> codes =
                        words.stream().limit(callers).map(AnswerMatrix::code).toList();
                for (String id : words.subList(callers, words.size())) {
                    current.put(id, codes);
                }
            } else if (isRequest(line)) {
                current = new HashMap<>();
                if (lines.matcher(line).find()) {
                    answers.put(MatrixRequest.parse(line), current);
                }
            }
        }
        List<Row> rows = new ArrayList<>();
        answers.forEach((request, codes) -> {
            for (Target each : request.targets(targets)) {
                rows.add(
                        new Row(
                                request,
                                each,
                                codes.getOrDefault(each.id(), codes.get(ALL_OTHERS))));
            }
        });
        return rows;
    }

    /// Some rows. Each different answer to a request line has the same chance, because most targets
    /// are answered alike.
    static List<Row> sample(List<Row> rows, int size, RandomGenerator random) {
        List<List<Row>> answers =
                new ArrayList<>(grouped(rows, row -> List.of(row.request(), row.codes())));
        Collections.shuffle(answers, random);
        return answers.stream()
                .limit(size)
                .map(same -> same.get(random.nextInt(same.size())))
                .toList();
    }

    /// The same rows with the answers of a server.
    static List<Row> ask(TenantClient client, List<Row> rows) {
        try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
            List<CompletableFuture<Row>> asked =
                    rows.stream()
                            .map(row ->
                                    CompletableFuture.supplyAsync(() -> ask(client, row), senders))
                            .toList();
            return asked.stream().map(CompletableFuture::join).toList();
        }
    }

    private static Row ask(TenantClient client, Row row) {
        return new Row(row.request(), row.target(), row.request().send(client, row.target()));
    }

    /// Writes the answers of a server into the file, one request line after the other.
    ///
    /// @param asked the other rows keep their answers
    static void record(TenantClient client, List<Row> rows, Predicate<Row> asked)
            throws IOException {
        for (List<Row> ofLine : grouped(rows, Row::request)) {
            Iterator<Row> fresh = ask(client, ofLine.stream().filter(asked).toList()).iterator();
            List<String> answers =
                    answerLines(
                            ofLine.stream()
                                    .map(row -> asked.test(row) ? fresh.next() : row)
                                    .toList());
            List<String> lines = new ArrayList<>(Files.readAllLines(FILE));
            int first = lines.indexOf(ofLine.getFirst().request().toString()) + 1;
            while (first < lines.size() && lines.get(first).startsWith(INDENT)) {
                lines.remove(first);
            }
            lines.addAll(first, answers);
            Files.write(FILE, lines);
        }
    }

    private static List<String> answerLines(List<Row> rows) {
        List<List<Row>> groups = new ArrayList<>(grouped(rows, Row::codes));
        groups.sort(Comparator.comparingInt(List::size));
        List<String> lines = new ArrayList<>();
        for (List<Row> same : groups) {
            List<String> ids =
                    same.equals(groups.getLast())
                            ? List.of(ALL_OTHERS)
                            : same.stream().map(row -> row.target().id()).sorted().toList();
            String codes =
                    same.getFirst().codes().stream().map(AnswerMatrix::word).collect(joining(" "));
            lines.addAll(wrapped(INDENT + codes + " ", ids));
        }
        return lines;
    }

    private static List<String> wrapped(String start, List<String> words) {
        List<String> lines = new ArrayList<>(List.of(start));
        for (String word : words) {
            if (lines.getLast().length() + word.length() >= LINE_LENGTH) {
                lines.add(start);
            }
            lines.add(lines.removeLast() + " " + word);
        }
        return lines;
    }

    private static Collection<List<Row>> grouped(List<Row> rows, Function<Row, Object> key) {
        return rows.stream().collect(groupingBy(key, LinkedHashMap::new, toList())).values();
    }

    private static boolean isRequest(String line) {
        return !line.isEmpty() && Character.isLetter(line.charAt(0));
    }

    private static int code(String word) {
        return word.equals("-") ? FORBIDDEN : Integer.parseInt(word);
    }

    private static String word(int code) {
        return code == FORBIDDEN ? " - " : Integer.toString(code);
    }
}
