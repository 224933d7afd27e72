package io.leme.test.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/// The outcome of a test class that JUnit has run.
///
/// @param passed the display names of the tests
/// @param failures of tests and classes
public record JupiterRun(List<String> passed, List<Throwable> failures) {
    /// They mostly wait, for the backoff of their client.
    private static final String THREADS = "20";

    private static final String PARALLEL = "junit.jupiter.execution.parallel.";

    /// Runs the tests of a class in parallel.
    ///
    /// @param chaos the value of `leme.chaos`; empty for none
    public static JupiterRun of(Class<?> test, String chaos) {
        EngineExecutionResults results =
                EngineTestKit.engine("junit-jupiter")
                        .selectors(selectClass(test))
                        .configurationParameters(
                                Map.of(
                                        PARALLEL + "enabled", "true",
                                        PARALLEL + "mode.default", "concurrent",
                                        PARALLEL + "config.executor-service", "WORKER_THREAD_POOL",
                                        PARALLEL + "config.strategy", "fixed",
                                        PARALLEL + "config.fixed.parallelism", THREADS))
                        .configurationParameters(
                                chaos.isEmpty() ? Map.of() : Map.of("leme.chaos", chaos))
                        .execute();
        return of(results);
    }

    /// Runs classes and their tests one after the other.
    public static void assertPassInTurn(Class<?>... classes) {
        for (Class<?> test : classes) {
            JupiterRun run =
                    of(
                            EngineTestKit.engine("junit-jupiter")
                                    .selectors(selectClass(test))
                                    .execute());
            assertThat(run.failures()).isEmpty();
            assertThat(run.passed()).isNotEmpty();
        }
    }

    private static JupiterRun of(EngineExecutionResults results) {
        return new JupiterRun(
                results.testEvents()
                        .succeeded()
                        .map(event -> event.getTestDescriptor().getDisplayName())
                        .toList(),
                results.allEvents()
                        .failed()
                        .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                        .map(result -> result.getThrowable().orElseThrow())
                        .toList());
    }

    /// What is printed to standard error meanwhile.
    public static String printedBy(Runnable action) {
        PrintStream before = System.err;
        var printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            action.run();
        } finally {
            System.setErr(before);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
