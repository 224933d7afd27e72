package io.leme.store.server;

import static io.leme.store.StoreCalls.inSpace;
import static io.leme.store.StoreCalls.putRequest;
import static io.leme.store.server.InProcessMember.whenAvailable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.leme.fixtures.Eventually;
import io.leme.store.storage.StateFormat;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

    private static double format(InProcessMember member) {
        var page = URI.create("http://127.0.0.1:" + member.clientPort() + "/metrics");
        try (InputStream body = page.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("leme_store_storage_format "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf(' '))))
                    .sum();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
