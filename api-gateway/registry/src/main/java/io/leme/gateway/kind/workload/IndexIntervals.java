package io.leme.gateway.kind.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// The indexes of a job's pods in text form, such as `0-4,7`.
final class IndexIntervals {
    private record Span(long first, long last) {}

    private IndexIntervals() {}

    /// The number of indexes.
    ///
    /// @param completions all indexes are below
    /// @throws IllegalArgumentException for an invalid text
    static long count(String text, long completions) {
        return parse(text, completions).stream()
                .mapToLong(each -> each.last() - each.first() + 1)
                .sum();
    }

    /// The lowest index that is in both texts.
    ///
    /// @throws IllegalArgumentException for an invalid text
    static OptionalLong firstCommon(String one, String other, long completions) {
        List<Span> others = parse(other, completions);
        int next = 0;
        for (Span span : parse(one, completions)) {
            while (next < others.size() && others.get(next).last() < span.first()) {
                next++;
            }
            if (next < others.size() && others.get(next).first() <= span.last()) {
                return OptionalLong.of(Math.max(span.first(), others.get(next).first()));
            }
        }
        return OptionalLong.empty();
    }

    private static List<Span> parse(String text, long completions) {
        List<Span> spans = new ArrayList<>();
        long last = -1;
        for (String interval : text.split(",", -1)) {
            String[] ends = interval.split("-", -1);
            if (ends.length > 2) {
                throw new IllegalArgumentException(
                        "the fragment \""
                                + interval
                                + "\" violates the requirement that an index interval can have at "
                                + "most two parts separated by '-'");
            }
            long first = index(ends[0], completions);
            long end = first;
            if (ends.length == 2) {
                end = index(ends[1], completions);
                requireIncreasing(first, end);
            }
            if (last >= 0) {
                requireIncreasing(last, first);
            }
            spans.add(new Span(first, end));
            last = end;
        }
        return spans;
    }

    private static long index(String text, long completions) {
        long index;
        try {
            index = Long.parseLong(text);
        } catch (NumberFormatException noNumber) {
            throw new IllegalArgumentException(
                    "cannot convert string to integer for index: \"" + text + "\"", noNumber);
        }
        if (index >= completions) {
            throw new IllegalArgumentException("too large index: \"" + text + "\"");
        }
        return index;
    }

    private static void requireIncreasing(long previous, long current) {
        if (previous >= current) {
            throw new IllegalArgumentException(
                    "non-increasing order, previous: " + previous + ", current: " + current);
        }
    }
}
