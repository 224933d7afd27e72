package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Member 1 calls member 2, which the log has at `log:2`.
class PeerAddressesTest {
    private final ListedMembership log = new ListedMembership();
    private final Map<Long, List<String>> urls = new HashMap<>(Map.of(2L, List.of("http://log:2")));

    @BeforeEach
    void twoMembers() {
        log.peers.addAll(List.of(ListedMembership.peer(1), ListedMembership.peer(2)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://moved:2", "https://log:2", "https://[::1]:3"})
    void aMemberIsCalledWhereItWasUntilItAnswersAtItsNewUrl(String url) {
        PeerAddresses addresses = addresses(false);
        log.answering.add("http://log:2");
        assertThat(afterAWhile(addresses)).isEqualTo("http://log:2");

        urls.put(2L, List.of(url));
        assertThat(afterAWhile(addresses)).isEqualTo("http://log:2");
        log.answering.clear();
        assertThat(afterAWhile(addresses)).isEqualTo("http://log:2");

        log.answering.add(url);
        assertThat(afterAWhile(addresses)).isEqualTo(url);
    }

    @Test
    void ofSeveralUrlsTheFirstThatAnswersIsCalled() {
        urls.put(2L, List.of("http://a:2", "http://b:2", "http://c:2"));
        log.answering.addAll(List.of("http://b:2", "http://c:2"));

        assertThat(afterAWhile(addresses(false))).isEqualTo("http://b:2");
    }

    /// Older releases changed only the list, and used TLS whatever the URL said.
    @Test
    void aMemberThatIsNotAtItsUrlIsFoundWhereTheLogHasIt() {
        urls.put(2L, List.of("http://never:2"));
        log.answering.add("https://log:2");

        assertThat(afterAWhile(addresses(true))).isEqualTo("https://log:2");
    }

    @Test
    void anOldAddressThatAnotherMemberHasNowIsNotTried() {
        urls.putAll(Map.of(2L, List.of("http://down:2"), 3L, List.of("http://log:2")));
        log.answering.add("http://log:2");

        assertThat(afterAWhile(addresses(false))).isEqualTo("http://down:2");
    }

    @Test
    void aNewMemberNeverCallsWhereTheFounderWasBeforeItMoved() {
        var told = Map.of(1L, List.of("http://new:1"), 2L, List.of("http://moved:2"));
        PeerAddresses addresses = addresses(new PeerAddresses.Self(1, false, told, true));
        log.answering.add("http://log:2");
        assertThat(afterAWhile(addresses)).as("while it replays").isEqualTo("http://moved:2");

        urls.putAll(told);
        assertThat(afterAWhile(addresses)).isEqualTo("http://moved:2");
    }

    private PeerAddresses addresses(boolean secure) {
        return addresses(new PeerAddresses.Self(1, secure, Map.of(), false));
    }

    private PeerAddresses addresses(PeerAddresses.Self self) {
        return new PeerAddresses(
                self,
                () -> urls,
                log,
                id -> CompletableFuture.completedFuture(log.answering.contains(log.known.get(id))));
    }

    private String afterAWhile(PeerAddresses addresses) {
        for (int run = 0; run < 4; run++) {
            addresses.run();
        }
        return log.known.get(2L);
    }
}
