package io.leme.launcher.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.flag.MoveOptions;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoveTest {

    @TempDir Path folder;

    private static CommandLine line(String words) {
        return UpSettings.commandLine(List.of(words.split(" ")));
    }

    /// The peer URL of a start that follows one with other flags.
    private String urlAfter(String url, String before, String now) throws IOException {
        var data = new UpDataDirectory(folder);
        var remembered = SavedFlags.of(line(before));
        new MachineFiles(data)
                .save(
                        new MachineFiles.Saved(
                                "a", url, false, "", List.of("https://b:2380"), remembered));
        CommandLine line = line(now);
        new Move(data).chooseAddress(new MoveOptions(line));
        remembered.addTo(line);
        return UpSettings.of(line).advertisedUrl(2380);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--name=a", "--bind-address=0.0.0.0", "--moved"})
    void aMachineOnAllAddressesKeepsItsOwnWhenTheDefaultRouteLeadsElsewhere(String flags)
            throws IOException {
        String url = "https://127.0.0.2:2380";

        assertThat(urlAfter(url, "--bind-address=0.0.0.0", flags)).isEqualTo(url);
    }

    @Test
    void aMoveForgetsTheAdvertisedAddress() throws IOException {
        String before = "--bind-address=0.0.0.0 --advertise-address=192.0.2.7";

        assertThat(urlAfter("https://192.0.2.7:2380", before, "--bind-address=127.0.0.3 --moved"))
                .isEqualTo("https://127.0.0.3:2380");
    }

    private static List<String> peerUrls(String peers) {
        CommandLine line = line("--name=a --peer-port=7 --moved --moved-peers=" + peers);
        return new MoveOptions(line).peerUrls(UpSettings.of(line));
    }

    @Test
    void peersAreAddressesOrNamesWithThisMachinesPortOrTheirOwn() {
        assertThat(peerUrls("a=10.0.0.1,b=10.0.0.2,c=fd00::3,d=[fd00::4]:9,e=e.example:9"))
                .containsExactly(
                        "https://10.0.0.2:7",
                        "https://[fd00::3]:7",
                        "https://[fd00::4]:9",
                        "https://e.example:9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.2", "b=", "b=https://b:2380", "b=b:0", "b=b:65536", "b=b/x"})
    void aMalformedPeerIsRefused(String peer) {
        assertThatThrownBy(() -> peerUrls(peer)).hasMessageContaining("is not NAME=ADDRESS");
    }
}
