package io.leme.store.server;

import static io.leme.store.StoreCalls.inSpace;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.server.InProcessMember.whenAvailable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.fixtures.Eventually;
import io.leme.store.SampleSpace;
import io.leme.store.cli.snapshot.ArchiveFolder;
import io.leme.store.cli.snapshot.CommandRun;
import io.leme.store.rpc.SnapshotDownload;
import io.leme.store.storage.StateFormat;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MemberAddRequest;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class SpacesClusterTest {
    private final List<InProcessMember> members = new ArrayList<>();

    @AfterEach
    void stop() {
        members.parallelStream().forEach(InProcessMember::close);
    }

    @Test
    void limitsBecomeExactOnAllMembersWhenTheLastAgreesToTheFormat(@TempDir Path directory)
            throws Exception {
        Stream.of("a", "b", "c").forEach(name -> members.add(new InProcessMember(directory, name)));
        String cluster =
                members.stream()
                        .map(each -> each.name + "=" + each.peerUrl)
                        .collect(Collectors.joining(",", "--initial-cluster=", ""));
        InProcessMember first = members.get(0).start(cluster);
        InProcessMember second = members.get(1).start(cluster);
        InProcessMember last = members.get(2).start(cluster, "--max-storage-format=7");
        for (InProcessMember member : members) {
            member.awaitReady();
        }
        var _ =
                whenAvailable(() ->
                        KVGrpc.newBlockingStub(inSpace(first.channel(), "a/", 20, 0))
                                .put(putRequest("a/k/old", "")));
        assertThat(format(first)).isLessThan(StateFormat.SPACES);

        last.stop();
        last.start(cluster).awaitReady();
        Eventually.eventually(
                "all have the format",
                () -> members.stream().allMatch(each -> format(each) == StateFormat.SPACES));

        // An election may fail some puts, so they are sent until the space is full.
        Eventually.eventually(
                "the space is full",
                () -> {
                    var puts =
                            IntStream.range(0, 90)
                                    .mapToObj(i ->
                                            KVGrpc.newFutureStub(
                                                            inSpace(
                                                                    members.get(i % 3).channel(),
                                                                    "a/",
                                                                    20,
                                                                    0))
                                                    .put(putRequest("a/k/" + i, "")))
                                    .toList();
                    return puts.stream()
                                    .filter(put ->
                                            String.valueOf(catchThrowable(put::get))
                                                    .contains("key space exceeded"))
                                    .count()
                            > 0;
                });
        assertThat(second.all().getCount()).isEqualTo(20);
    }

    /// The log of a restored member begins after its state, so one that joins it gets a snapshot.
    @Test
    void countsOutlastAReplayARestoreAndASnapshotForANewMember(@TempDir Path directory)
            throws Exception {
        var archive = ArchiveFolder.in(directory);
        Path file = directory.resolve("saved.db");
        Stream.of("source", "replayed", "restored", "joined")
                .forEach(name -> members.add(new InProcessMember(directory, name)));
        InProcessMember source = members.get(0).start(archive.urlFlag(), archive.keysFlag());
        source.awaitReady();
        archive.awaitHead(1);
        SampleSpace.fill(source.channel());
        archive.awaitHead(1);
        var url = URI.create("http://127.0.0.1:" + source.clientPort());
        new SnapshotDownload(
                        new SnapshotDownload.Member(
                                url, Optional.empty(), Optional.empty(), Optional.empty()))
                .to(file);
        source.stop();

        InProcessMember replayed =
                restore(members.get(1), archive.archiveFlag(), archive.keysFlag());
        SampleSpace.assertCounted(replayed.channel());
        replayed.stop();

        InProcessMember restored = restore(members.get(2), file.toString());
        InProcessMember joined = members.get(3);
        var _ =
                restored.cluster()
                        .memberAdd(
                                MemberAddRequest.newBuilder().addPeerURLs(joined.peerUrl).build());
        joined.start(
                        "--initial-cluster=restored=%s,joined=%s"
                                .formatted(restored.peerUrl, joined.peerUrl),
                        "--initial-cluster-state=existing")
                .awaitReady();
        joined.put("outside");
        assertThat(metric(joined, "etcd_network_snapshot_receive_success")).isPositive();
        SampleSpace.assertCounted(joined.channel());
        SampleSpace.assertCounted(restored.channel());
    }

    private static InProcessMember restore(InProcessMember member, String... source)
            throws Exception {
        String founders = "--initial-cluster=%s=%s".formatted(member.name, member.peerUrl);
        var target =
                Stream.of(
                        founders,
                        "--name=" + member.name,
                        "--data-dir=" + member.directory,
                        "--initial-advertise-peer-urls=" + member.peerUrl);
        var _ =
                CommandRun.restore(Stream.concat(Stream.of(source), target).toArray(String[]::new))
                        .outputWith(0);
        member.start(founders).awaitReady();
        return member;
    }

    private static double format(InProcessMember member) {
        return metric(member, "leme_store_storage_format");
    }

    private static double metric(InProcessMember member, String name) {
        var page = URI.create("http://127.0.0.1:" + member.clientPort() + "/metrics");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches(name + "[ {].*"))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
