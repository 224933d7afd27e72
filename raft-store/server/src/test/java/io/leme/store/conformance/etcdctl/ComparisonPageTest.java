package io.leme.store.conformance.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.store.DocsPage;
import io.leme.store.conformance.differential.KnownDifferences;
import io.leme.store.conformance.process.Tool;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The scripts run every command of `etcdctl`, and the page lists the known differences.
class ComparisonPageTest {
    private static final Pattern LISTED = Pattern.compile("(?m)^\\t([a-z-]+(?: [a-z-]+)?)\\t");

    /// `make-mirror` has a test of its own, and the others need no server.
    private static final List<String> APART =
            List.of("completion .*", "help", "make-mirror", "migrate");

    @Test
    @Tag("process")
    void everyCommandOfEtcdctlIsInAScript() throws Exception {
        Programs.require("etcdctl");
        List<String> commands =
                LISTED.matcher(Tool.etcdctl("help").orFail())
                        .results()
                        .map(found -> found.group(1))
                        .filter(name -> APART.stream().noneMatch(name::matches))
                        .toList();
        assertThat(commands).contains("put");
        assertThat(ComparedCommands.names()).containsAll(commands);
    }

    @Test
    void everyKnownDifferenceIsOnThePage() throws IOException {
        DocsPage.DIFFERENCES.hasTable(
                "| difference from an older etcd |",
                Stream.of("known-differences.txt", "etcdctl/known-differences.txt")
                        .flatMap(list -> KnownDifferences.load(list).reasons().stream())
                        .map(reason -> "| " + reason + " |")
                        .toList());
    }
}
