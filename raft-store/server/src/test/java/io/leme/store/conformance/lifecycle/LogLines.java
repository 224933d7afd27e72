package io.leme.store.conformance.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.conformance.process.Member;
import java.util.List;
import java.util.regex.Pattern;

/// What must not be in a log.
final class LogLines {
    private static final Pattern LOUD = Pattern.compile("\\b(WARN|WARNING|ERROR|FATAL|SEVERE)\\b");
    private static final Pattern TRACE = Pattern.compile("^\\s+at [\\w.$/]+\\(|Exception");
    private static final Pattern SLOW =
            Pattern.compile("slow request:|no leader for|no quorum answers");

    private LogLines() {}

    /// No warning, no error, no stack trace. That a call, a reply or an election took long is the
    /// machine's doing.
    static void assertQuiet(Member member) {
        assertThat(matching(member, LOUD))
                .as("warnings of %s", member.name())
                .allMatch(line -> SLOW.matcher(line).find());
        assertNoTrace(member);
    }

    /// No stack trace.
    static void assertNoTrace(Member member) {
        assertThat(matching(member, TRACE)).as("traces of %s", member.name()).isEmpty();
    }

    private static List<String> matching(Member member, Pattern pattern) {
        return member.log().stream().filter(line -> pattern.matcher(line).find()).toList();
    }
}
