package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.meta.status.GoText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A path in the JSONPath dialect of client-go: fields, wildcards, recursive descent, slices,
/// unions and filters.
///
/// Threads: any.
final class JsonPath {
    private static final int MAX_LENGTH = 4096;

    /// Each recursive descent and each union multiplies the values.
    private static final int MAX_VISITED_VALUES = 1_000_000;

    private static final String NAME = "(?:\\\\.|[^\\s.,\\[\\]$@{}\\\\])*+";
    private static final String QUOTED = "\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'";
    private static final Pattern TOKEN =
            Pattern.compile(
                    String.join(
                            "|",
                            "[ @$]",
                            "\\[\\?\\((?<filter>(?:" + QUOTED + "|[^)])*+)\\)]",
                            "\\[(?<index>[^]]*)]",
                            "\\.\\.(?!\\.\\.)(?<descent>\\w" + NAME + "|)",
                            "\\.(?!\\.)(?<field>" + NAME + ")",
                            "(?<literal>" + QUOTED + "|[-+\\d][\\d.]*|\\w" + NAME + ")"));
    private static final Pattern COMPARISON = Pattern.compile("([^!<>=]+)([!<>=]+)(.+)");
    private static final Pattern SLICE = Pattern.compile("(-?\\d+)?(:(-?\\d+)?(?::(-?\\d+)?)?)?");

    private final List<Step> steps = new ArrayList<>();

    @FunctionalInterface
    private interface Step {
        List<JsonNode> follow(List<JsonNode> values, Search search);
    }

    /// The path does not fit the object, as with an index beyond a list. It then selects nothing.
    private static final class UnfitPathException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        UnfitPathException() {
            super(null, null, false, false);
        }
    }

    /// Bounds the work for one object.
    private static final class Search {
        private long visited;

        void count(int values) {
            visited += values;
            require(visited <= MAX_VISITED_VALUES);
        }
    }

    private JsonPath() {}

    /// @throws IllegalArgumentException if it is no path
    static JsonPath parse(String text) {
        var path = new JsonPath();
        Matcher token = TOKEN.matcher(text);
        for (int at = 0; at < text.length(); at = token.end()) {
            if (text.length() > MAX_LENGTH || !token.region(at, text.length()).lookingAt()) {
                throw new IllegalArgumentException("not a JSONPath at character " + at);
            }
            path.add(token);
        }
        return path;
    }

    /// The first value that the path selects; a missing node if there is none.
    JsonNode first(JsonNode object) {
        try {
            List<JsonNode> found = follow(List.of(object), new Search());
            return found.isEmpty() ? MissingNode.getInstance() : found.getFirst();
        } catch (UnfitPathException _) {
            return MissingNode.getInstance();
        }
    }

    private List<JsonNode> follow(List<JsonNode> values, Search search) {
        List<JsonNode> found = values;
        for (Step step : steps) {
            search.count(1);
            found = step.follow(found, search);
        }
        return found;
    }

    private void add(Matcher token) {
        if (token.group("filter") != null) {
            steps.add(filter(token.group("filter")));
        } else if (token.group("index") != null) {
            String index = token.group("index");
            List<Step> union =
                    Stream.of(index.split(",", -1)).map(each -> index(each.strip())).toList();
            steps.add((values, search) ->
                    union.stream().flatMap(each -> each.follow(values, search).stream()).toList());
        } else if (token.group("descent") != null) {
            String name = token.group("descent");
            steps.add(ofEach(JsonPath::descend));
            if (!name.isEmpty()) {
                steps.add(field(name));
            }
        } else if (token.group("field") != null) {
            steps.add(field(token.group("field")));
        } else if (token.group("literal") != null) {
            JsonNode literal = literal(token.group("literal"));
            steps.add((_, _) -> List.of(literal));
        }
    }

    private static Step ofEach(BiConsumer<JsonNode, List<JsonNode>> select) {
        return (values, search) -> {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode value : values) {
                int before = found.size();
                select.accept(value, found);
                search.count(1 + found.size() - before);
            }
            return found;
        };
    }

    private static void descend(JsonNode value, List<JsonNode> found) {
        if (!value.isEmpty()) {
            found.add(value);
            value.forEach(each -> descend(each, found));
        }
    }

    private static Step field(String escaped) {
        String name = escaped.replace("\\", "");
        return ofEach((value, found) -> {
            if (escaped.equals("*")) {
                value.forEach(found::add);
            } else if (value.has(name)) {
                found.add(value.get(name));
            }
        });
    }

    private static Step index(String text) {
        if (!text.matches("'[^']*'")) {
            return slice(text.equals("*") ? ":" : text);
        }
        // client-go reads a key with dots as a path only.
        String key = text.substring(1, text.length() - 1);
        JsonPath path = parse("." + key);
        Step whole = field(key);
        return (values, search) -> {
            List<JsonNode> found = whole.follow(values, search);
            return found.isEmpty() ? path.follow(values, search) : found;
        };
    }

    private static Step slice(String text) {
        Matcher parts = SLICE.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not an index: " + text);
        }
        int start = number(parts.group(1)).orElse(0);
        boolean single = parts.group(2) == null;
        Optional<Integer> end = number(parts.group(3));
        int stride = number(parts.group(4)).orElse(1);
        return ofEach((list, found) -> {
            if (list.isNull()) {
                return;
            }
            int size = list.size();
            long from = start < 0 ? start + size : start;
            long to =
                    single ? from + 1 : end.map(last -> last < 0 ? last + size : last).orElse(size);
            require(
                    list.isArray()
                            && (from == to
                                    || (from >= 0 && from < to && to <= size && stride > 0)));
            for (long i = from; i < to; i += stride) {
                found.add(list.get((int) i));
            }
        });
    }

    private static Optional<Integer> number(@Nullable String text) {
        return Optional.ofNullable(text).map(Integer::valueOf);
    }

    private static Step filter(String text) {
        Matcher parts = COMPARISON.matcher(text);
        boolean compares = parts.matches();
        JsonPath left = parse(compares ? parts.group(1) : text);
        String operator = compares ? parts.group(2) : "";
        JsonPath right = parse(compares ? parts.group(3) : "");
        return (lists, search) -> {
            List<JsonNode> found = new ArrayList<>();
            for (JsonNode list : lists) {
                require(list.isArray());
                search.count(list.size());
                for (JsonNode item : list) {
                    List<JsonNode> lefts = left.follow(List.of(item), search);
                    List<JsonNode> rights = right.follow(List.of(item), search);
                    if (!lefts.isEmpty()
                            && !rights.isEmpty()
                            && (!compares || holds(only(lefts), operator, only(rights)))) {
                        found.add(item);
                    }
                }
            }
            return found;
        };
    }

    private static JsonNode only(List<JsonNode> values) {
        require(values.size() == 1);
        return values.getFirst();
    }

    /// As in Go's templates, only scalars of one type can be compared, and an integer is no float.
    private static boolean holds(JsonNode left, String operator, JsonNode right) {
        require(GoText.type(left).equals(GoText.type(right)));
        require(
                left.isNumber()
                        || left.isTextual()
                        || (left.isBoolean() && List.of("==", "!=").contains(operator)));
        int order =
                left.isNumber()
                        ? left.decimalValue().compareTo(right.decimalValue())
                        : left.asText().compareTo(right.asText());
        return switch (operator) {
            case "==" -> order == 0;
            case "!=" -> order != 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> throw new UnfitPathException();
        };
    }

    /// A missing node for a word without a meaning.
    private static JsonNode literal(String text) {
        if (text.startsWith("\"") || text.startsWith("'")) {
            return TextNode.valueOf(text.substring(1, text.length() - 1).translateEscapes());
        }
        if (text.matches("[-+\\d].*")) {
            return text.contains(".")
                    ? JsonNodeFactory.instance.numberNode(new BigDecimal(text))
                    : LongNode.valueOf(Long.parseLong(text));
        }
        return text.equals("true") || text.equals("false")
                ? BooleanNode.valueOf(text.equals("true"))
                : MissingNode.getInstance();
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new UnfitPathException();
        }
    }
}
