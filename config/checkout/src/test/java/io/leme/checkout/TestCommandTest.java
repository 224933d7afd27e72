package io.leme.checkout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TestCommandTest {
    @Test
    void mavenCanRunEveryTier() {
        assertThat(TestCommand.tagOptions("", List.of())).isEmpty();
        assertThat(TestCommand.tagOptions("--all", List.of("slow", "story")))
                .containsExactly("-Dgroups=any()|none()", "-DexcludedGroups=slow,story");
        assertThat(TestCommand.tagOptions("--rest", List.of()))
                .containsExactly("-Dgroups=!story&(cluster|interleavings|process|server|slow)");
        assertThat(TestCommand.tagOptions("--quick", List.of()))
                .containsExactly(
                        "-DexcludedGroups=story|cluster|interleavings|process|server|slow");
    }
}
