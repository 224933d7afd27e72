package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.FlagSpec;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.KubeletSettings;
import io.leme.gateway.config.ServiceSettings;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.store.config.StoreSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Every released flag is still accepted by its command, and has the same default.
class ReleasedFlagsTest {
    @Test
    void everyReleasedFlagIsAcceptedByItsCommand() throws IOException {
        String text;
        try (InputStream file = getClass().getResourceAsStream("released-flags.txt")) {
            text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
        }
        assertThat(Stream.of(text.split("\n== ")).skip(1))
                .hasSizeGreaterThan(15)
                .allSatisfy(section -> {
                    String command = section.substring(0, section.indexOf('\n'));
                    section.lines().skip(1).forEach(entry -> requireAccepted(command, entry));
                });
    }

    @Test
    void declaredDefaultsAreThoseOfTheServer() {
        CommandLine line =
                GatewaySettings.commandLine(
                        List.of("--endpoints=http://a:1", "--allow-privileged"));
        GatewaySettings settings = GatewaySettings.of(line);
        assertThat(settings.api().services()).isEqualTo(ServiceSettings.STANDARD);
        assertThat(settings.api().admission()).isEqualTo(AdmissionSettings.STANDARD);
        assertThat(settings.api().maxRuleAge()).isEqualTo(ApiSettings.DEFAULT_MAX_RULE_AGE);
        assertThat(settings.kubelets()).isEqualTo(KubeletSettings.STANDARD);
        assertThat(line.flag("--emulated-version").help())
                .contains(KubernetesRelease.OLDEST + " to " + KubernetesRelease.NEWEST);
    }

    private static void requireAccepted(String command, String entry) {
        String[] parts = entry.split("[= ]", 2);
        String name = parts[0];
        boolean hasValue = entry.contains("=");
        if (name.matches("-V|--version") && !command.equals("store")) {
            assertThat(CommandLine.run(CheckoutCommands.ROOT, words(command + " " + name), _ -> 1))
                    .isZero();
            return;
        }
        CommandLine line = parse(command, hasValue ? name + " 7" : name);
        String where = command + " " + entry;
        assertThat(line.command().name()).isEqualTo(command);
        assertThat(line.given()).as(where).hasSize(1);
        FlagSpec flag = line.flag(line.given().getFirst());
        assertThat(line.text(flag.name())).as(where).isEqualTo(hasValue ? "7" : "true");
        // The store applied the defaults of the archive, which `leme up` now declares too.
        if (command.matches("up|store|gateway") && !where.startsWith("up --archive-")) {
            String ofSwitch = entry.endsWith(" on") ? "true" : "";
            assertThat(flag.defaultValue()).as(where).isEqualTo(hasValue ? parts[1] : ofSwitch);
        }
    }

    private static CommandLine parse(String command, String flags) {
        return switch (command) {
            case "store" -> StoreSettings.commandLine(words(flags));
            case "gateway" -> GatewaySettings.commandLine(words(flags));
            default -> CommandLine.parse(CheckoutCommands.ROOT, words(command + " " + flags));
        };
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
