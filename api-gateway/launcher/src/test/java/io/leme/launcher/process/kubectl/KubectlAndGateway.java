package io.leme.launcher.process.kubectl;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.launcher.process.Kubectl;
import io.leme.launcher.process.SharedGateway;
import io.leme.launcher.process.TestGateway;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// What the stories of `kubectl` share: a gateway, on which each has a namespace of its own, and
/// the real program.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedGateway.class)
abstract class KubectlAndGateway {
    /// Commands that name none are about it.
    final String namespace = getClass().getSimpleName().toLowerCase(Locale.ROOT);

    Path folder;
    Kubectl kubectl;
    private String url;

    @BeforeAll
    void start(TestGateway gateway, @TempDir Path temporary)
            throws IOException, InterruptedException {
        Programs.require("kubectl");
        folder = temporary;
        url = gateway.url();
        Path kubeconfig =
                Files.writeString(folder.resolve("kubeconfig"), gateway.kubeconfig(namespace));
        kubectl = new Kubectl(folder, kubeconfig);
        run("create namespace " + namespace);
    }

    final String url() {
        return url;
    }

    /// Runs a command that has to succeed.
    final String run(String line) throws IOException, InterruptedException {
        var result = kubectl.run(line);
        assertThat(result.code()).as("kubectl %s: %s", line, result.output()).isZero();
        return result.output();
    }

    /// Writes a manifest, and returns its path.
    final String file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), content).toString();
    }

    static List<String> lines(String text) {
        return Arrays.asList(text.split("\n"));
    }
}
