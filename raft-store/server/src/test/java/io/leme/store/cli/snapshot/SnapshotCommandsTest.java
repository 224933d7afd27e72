package io.leme.store.cli.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.StoreCommands;
import io.leme.common.cli.UsageException;
import io.leme.store.config.DiscoverySettings.Login;
import io.leme.store.rpc.SnapshotDownload;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotCommandsTest {
    private static final Map<String, String> VARIABLES =
            Map.of(
                    "ETCDCTL_ENDPOINTS",
                    "a:1, http://b:2,",
                    "ETCDCTL_USER",
                    "al:ice",
                    "ETCDCTL_PASSWORD",
                    "p");

    @ParameterizedTest
    @CsvSource({
        "--user=bob, http://a:1 http://b:2, bob, p",
        "--cacert=ca.crt, https://a:1 http://b:2, al:ice, p",
        "--endpoints=[::1]:3 --endpoints=unix:s --user=bob:q:r, http://[::1]:3 unix:s, bob, q:r",
        "--endpoint=my_host:3 --user=b:ob --password=q, http://my_host:3, b:ob, q"
    })
    void optionsOverrideTheVariablesOfEtcdctl(
            String words, String urls, String user, String password) throws IOException {
        List<SnapshotDownload.Member> members = members(words);

        assertThat(members)
                .map(member -> member.endpoint().toString())
                .containsExactly(urls.split(" "));
        assertThat(members.getLast().account()).contains(new Login(user, password));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--endpoints=",
                "--endpoints=a",
                "--endpoints=ftp://a:1",
                "--endpoints=a:70000",
                "--cert=a"
            })
    void refusesWhatIsUnusable(String words) {
        assertThatThrownBy(() -> members(words)).isInstanceOf(UsageException.class);
    }

    private static List<SnapshotDownload.Member> members(String words) throws IOException {
        var line =
                CommandLine.parse(StoreCommands.SNAPSHOT, List.of(("save x " + words).split(" ")));
        return SnapshotCommands.members(line.check(), VARIABLES);
    }
}
