package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The command lines that installers of Kubernetes give to kube-apiserver.
class InstallationFlagsTest {
    @TempDir Path root;

    @ParameterizedTest
    @ValueSource(strings = {"kubeadm", "k3s", "talos", "kops"})
    void noFlagIsRefusedOrPassedOver(String installer) throws IOException {
        GatewaySettings settings =
                GatewaySettings.of(GatewaySettings.commandLine(arguments(installer)));

        assertThat(settings.notices()).isEmpty();
        assertThat(settings.frontProxy().orElseThrow().headers().user())
                .containsExactly("X-Remote-User");
    }

    @Test
    void theTunnelOfK3sIsAccepted() throws IOException {
        List<String> arguments = arguments("k3s");
        Path file = Files.createFile(root.resolve("egress-selector-config.yaml"));
        arguments.add("--egress-selector-config-file=" + file);

        GatewaySettings settings = GatewaySettings.of(GatewaySettings.commandLine(arguments));

        assertThat(settings.api().routing().egress()).contains(file);
    }

    /// Each file that a flag names is created below the root.
    private List<String> arguments(String installer) throws IOException {
        List<String> arguments = new ArrayList<>();
        for (String line :
                BundledText.read(InstallationFlagsTest.class, installer + ".txt")
                        .lines()
                        .toList()) {
            if (line.matches("--[^=]+=/[^#]+")) {
                String[] parts = line.split("=/", 2);
                Path file = root.resolve(parts[1]);
                Files.createDirectories(file.getParent());
                Files.writeString(file, "");
                arguments.add(parts[0] + "=" + file);
            } else if (!line.startsWith("#")) {
                arguments.add(line);
            }
        }
        return arguments;
    }
}
