package io.leme.store.conformance.jetcd;

import static io.leme.store.conformance.jetcd.Endpoints.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.Client;
import io.etcd.jetcd.cluster.Member;
import io.leme.fixtures.Eventually;
import io.leme.store.conformance.process.Cluster;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Members: list, add, promote, update and remove one that never starts, where nobody listens.
abstract class WithMembers {

    private final io.etcd.jetcd.Cluster members;
    private final Client client;
    private final List<URI> endpoints;

    WithMembers(Cluster cluster) {
        endpoints = Endpoints.of(cluster);
        client = Client.builder().endpoints(endpoints).build();
        members = client.getClusterClient();
    }

    @AfterEach
    void close() {
        client.close();
    }

    @Test
    void aLearnerIsAddedKnownNotPromotedMovedAndRemoved() {
        assertThat(join(members.listMember()).getMembers())
                .flatExtracting(Member::getClientURIs)
                .containsExactlyInAnyOrderElementsOf(endpoints);
        List<URI> first = List.of(URI.create("http://127.0.0.1:1"));
        long id = add(first);

        assertThat(awaitLearner(id, first).getName()).isEmpty();
        assertThatThrownBy(() -> join(members.promoteMember(id)))
                .hasMessageContaining("can only promote a learner member which is in sync");
        List<URI> second = List.of(URI.create("http://127.0.0.1:2"));
        join(members.updateMember(id, second));
        assertThat(awaitLearner(id, second).getName()).isEmpty();

        join(members.removeMember(id));
        Eventually.eventually(
                "the learner is gone",
                () -> join(members.listMember()).getMembers().size() == endpoints.size());
        assertThatThrownBy(() -> join(members.removeMember(id)))
                .hasMessageContaining("member not found");
    }

    /// A cluster in which a member was away a moment ago takes none for a while.
    private long add(List<URI> peerUrls) {
        return Eventually.poll(
                () -> "a learner is added",
                () -> {
                    try {
                        return Optional.of(
                                join(members.addMember(peerUrls, true)).getMember().getId());
                    } catch (CompletionException unhealthy) {
                        return Optional.empty();
                    }
                });
    }

    /// jetcd's list is not linearizable, and may come from a member that has not applied the
    /// change.
    private Member awaitLearner(long id, List<URI> peerUrls) {
        return Eventually.poll(
                () -> "the learner is listed with " + peerUrls,
                () ->
                        join(members.listMember()).getMembers().stream()
                                .filter(Member::isLearner)
                                .filter(member -> member.getId() == id)
                                .filter(member -> member.getPeerURIs().equals(peerUrls))
                                .findFirst());
    }
}
