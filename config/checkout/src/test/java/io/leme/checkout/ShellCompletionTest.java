package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.HelpMain;
import io.leme.common.cli.ShellCompletion;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShellCompletionTest {
    @TempDir Path folder;

    @ParameterizedTest
    @CsvSource({
        "sto, store",
        "snapshot s, save status",
        "help snapshot r, restore",
        "bench verify g, gateway",
        "up --nod, --nodes",
        "up --gateway, ''",
        "snapshot restore log --bu, --bump-revision",
        "get pods -o y, yaml",
        "diff --output =, text json",
        "diff --output = j, json",
        "completion z, zsh",
        "store --data-dir s, ''"
    })
    void bashCompletesCommandsFlagsAndChoices(String words, String expected) throws Exception {
        String request =
                "COMP_WORDS=(leme %s); COMP_CWORD=%d; _leme; echo ${COMPREPLY[*]}"
                        .formatted(words, words.split(" ").length);
        Path script =
                Files.writeString(
                        folder.resolve("script"),
                        ShellCompletion.script("bash", HelpMain.RELEASE.root()) + request);
        Process bash =
                new ProcessBuilder("bash", script.toString()).redirectErrorStream(true).start();
        assertThat(bash.inputReader().readAllAsString().strip()).isEqualTo(expected);
        assertThat(bash.waitFor()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "zsh", "fish"})
    void aScriptIsSelfContained(String shell) {
        assertThat(ShellCompletion.script(shell, HelpMain.RELEASE.root()))
                .contains("leme snapshot restore", "bump-revision")
                .doesNotContainPattern("(?m)^\\s*(source|eval|\\.) ");
    }
}
