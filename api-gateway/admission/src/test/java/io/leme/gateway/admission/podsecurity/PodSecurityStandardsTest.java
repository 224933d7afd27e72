package io.leme.gateway.admission.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The checks decide and explain as those of kube-apiserver, in each version.
class PodSecurityStandardsTest {
    /// A pod, with lines such as `baseline v1.0 v1.33: allowed`.
    record Example(String title, JsonNode pod, List<String> answers) {
        @Override
        public String toString() {
            return title;
        }
    }

    static Stream<Example> examples() throws IOException {
        String text;
        try (var file = PodSecurityStandardsTest.class.getResourceAsStream("pods.txt")) {
            text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        return Arrays.stream(text.split("\n\n")).skip(1).map(PodSecurityStandardsTest::example);
    }

    private static Example example(String text) {
        List<String> lines = text.lines().toList();
        try {
            return new Example(
                    lines.getFirst().substring(2),
                    new ObjectMapper().readTree(lines.get(1)),
                    lines.subList(2, lines.size()));
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    @ParameterizedTest
    @MethodSource("examples")
    void aPodViolatesWhatItViolatesInKubernetes(Example example) {
        assertThat(example.answers()).hasSizeGreaterThan(1);
        for (String line : example.answers()) {
            String[] standard = line.substring(0, line.indexOf(':')).split(" ");
            long first = SecurityStandard.parseVersion(standard[1]).orElseThrow();
            long last = SecurityStandard.parseVersion(standard[2]).orElseThrow();
            SecurityLevel level = SecurityLevel.parse(standard[0]).orElseThrow();
            String answer = line.substring(line.indexOf(':') + 2);

            assertThat(
                            LongStream.concat(
                                    LongStream.rangeClosed(first, Math.min(last, 40)),
                                    LongStream.of(last)))
                    .allSatisfy(version ->
                            assertThat(answer(new SecurityStandard(level, version), example.pod()))
                                    .as("%s v1.%s", level, version)
                                    .isEqualTo(answer));
        }
    }

    private static String answer(SecurityStandard standard, JsonNode pod) {
        var violations = PodSecurityStandards.violations(standard, new CheckedPod(pod));
        return violations.isEmpty() ? "allowed" : Violation.details(violations);
    }
}
