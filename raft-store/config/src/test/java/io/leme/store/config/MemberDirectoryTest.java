package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.MemberDirectory.Owner;
import io.leme.store.config.StoreSettings.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberDirectoryTest {
    @Test
    void filesOfEarlierReleasesBecomePrivateAndThoseOfOthersStay() throws IOException {
        Path state = Files.createDirectories(directory.resolve("state/current"));
        Path table = Files.createFile(state.resolve("1.sst"));
        Path log = Files.createDirectory(directory.resolve("raft"));
        Path foreign = Files.createFile(directory.resolve("notes"));
        Files.createSymbolicLink(state.resolve("link"), foreign);
        for (Path path : List.of(directory, state, table, log, foreign)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }

        MemberDirectory.claim(settings()).close();

        assertThat(List.of(state, table, log))
                .extracting(MemberDirectoryTest::mode)
                .containsOnly("rwx------");
        assertThat(List.of(directory, foreign))
                .extracting(MemberDirectoryTest::mode)
                .containsOnly("rwxr-xr-x");
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @TempDir Path directory;

    @Test
    void theFirstClaimMarksADirectoryForLaterOnes() {
        assertThat(MemberDirectory.owner(directory)).isEmpty();

        MemberDirectory.claim(settings()).close();
        MemberDirectory.claim(settings()).close();

        assertThat(MemberDirectory.owner(directory).orElseThrow().memberId())
                .isEqualTo(settings().member().id());
    }

    @Test
    void theDirectoryOfAnotherMemberIsRefused() {
        MemberDirectory.claim(
                        settings(
                                "--name=a",
                                "--initial-cluster=a=http://localhost:2380,"
                                        + "b=http://localhost:2381,c=http://localhost:2382"))
                .close();

        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() ->
                        MemberDirectory.claim(
                                settings(
                                        "--name=b",
                                        "--initial-advertise-peer-urls=http://localhost:2381",
                                        "--initial-cluster=a=http://localhost:2380,"
                                                + "b=http://localhost:2381,c=http://localhost:2382")))
                .withMessageContaining("holds data of member a, but --name is b");
    }

    @Test
    void aMemberMayBeRenamed() {
        StoreSettings first = settings("--name=old");
        MemberDirectory.claim(first).close();

        MemberDirectory.claim(settings("--name=new")).close();

        assertThat(MemberDirectory.owner(directory).orElseThrow().memberId())
                .isEqualTo(first.member().id());
    }

    @Test
    void theFlagsOfTheFirstStartAreRemembered() {
        StoreSettings first =
                settings(
                        "--initial-cluster=default=http://localhost:2380,"
                                + "b=http://localhost:2381");
        MemberDirectory.claim(first).close();

        MemberDirectory.claim(settings("--initial-cluster=b=http://other:1")).close();

        Owner owner = MemberDirectory.owner(directory).orElseThrow();
        assertThat(owner.memberId()).isEqualTo(first.member().id());
        assertThat(owner.clusterId()).isEqualTo(first.cluster().clusterId());
        assertThat(owner.founders())
                .extracting(MemberAddress::id, MemberAddress::peerUrls)
                .isEqualTo(
                        first.cluster().members().stream()
                                .map(member -> tuple(member.id(), member.peerUrls()))
                                .toList());
    }

    @Test
    void aDirectoryInUseIsRefused() {
        try (MemberDirectory held = MemberDirectory.claim(settings())) {
            assertThat(held.path()).isEqualTo(directory.toAbsolutePath());
            assertThatExceptionOfType(InvalidSettingsException.class)
                    .isThrownBy(() -> MemberDirectory.claim(settings()))
                    .withMessageContaining("is in use by another process");
        }
    }

    private StoreSettings settings(String... more) {
        List<String> arguments = new java.util.ArrayList<>(List.of(more));
        arguments.add("--data-dir=" + directory);
        return ((Request.Start) StoreSettings.parse(arguments, Map.of())).settings();
    }
}
