package io.leme.test;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Promised;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What is left of the servers when the JVM of the tests is killed.
@Tag("process")
class KilledJvmTest {
    @Test
    void nothingIsLeftBehind() throws IOException {
        BuiltLeme.install();
        Process tests =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-Dleme.home=" + System.getProperty("leme.home"),
                                "-cp",
                                System.getProperty("java.class.path"),
                                Program.class.getName())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (BufferedReader output = tests.inputReader()) {
            String kubeconfig = output.readLine();
            assertThat(output.readLine()).as("that of default clients").isEqualTo(kubeconfig);
            Path data = Path.of(kubeconfig).getParent();
            assertThat(data).isDirectory();
            var servers = tests.children().toList();
            assertThat(servers).hasSize(2);

            tests.destroyForcibly();

            assertEventually(
                    Promised.SHUTDOWN,
                    () -> {
                        assertThat(servers).noneMatch(ProcessHandle::isAlive);
                        assertThat(data).doesNotExist();
                    });
        } finally {
            tests.destroyForcibly();
        }
    }

    /// Starts both servers and waits for its end.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            Leme leme = Leme.start();
            leme.endpoints();
            System.out.println(leme.kubeconfig());
            System.out.println(System.getProperty("kubeconfig"));
            System.in.read();
            leme.close();
        }
    }
}
