package io.leme.controllers.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.controllers.ClusterFixture;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.nodelifecycle.NodeLifecycleController;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaderElectorTest extends ClusterFixture {
    private static final String LEASE = "kube-system/leme-controllers";

    private final AtomicLong nanos = new AtomicLong();

    private record Candidate(
            LeaderElector elector, ControllerContext process, List<ControllerContext> terms) {
        boolean works() {
            return terms.stream().anyMatch(term -> !term.isStopped());
        }
    }

    @Test
    void aHolderThatRenewsKeepsItsTermWhateverTheWallClockSays() {
        Candidate a = candidate("a");
        Candidate b = candidate("b");
        for (int i = 0; i < 3; i++) {
            attemptAfter(9, a, b);
            advanceSeconds(20);
            attemptAfter(0, b);
        }

        assertThat(a.terms).singleElement().matches(term -> !term.isStopped());
        assertThat(b.terms).isEmpty();
    }

    @Test
    void aPausedHolderCannotWriteBeforeAnotherStarts() {
        Candidate a = candidate("a");
        Candidate b = candidate("b");
        ApiClient nested = a.terms.getFirst().newComponent("scheduler").administrator("a");

        attemptAfter(10, b);
        assertThatThrownBy(() -> nested.create(ApiKind.NODE, yaml("metadata: {name: late}")))
                .hasMessageContaining("has stopped");
        attemptAfter(4, b);
        assertThat(b.works()).isFalse();
        attemptAfter(1, b, a);
        a.elector.release();

        assertThat(List.of(a, b)).filteredOn(Candidate::works).containsExactly(b);
        assertThat(get(ApiKind.LEASE, LEASE).spec().toString())
                .contains("\"holderIdentity\":\"b\"", "\"leaseTransitions\":1");
    }

    @Test
    void aRenewalCountsFromItsStart() {
        Candidate a = candidate("a");
        advanceSeconds(1);
        intercept(request -> {
            if (request instanceof ApiRequest.Update) {
                nanos.addAndGet(Duration.ofSeconds(8).toNanos());
            }
        });

        attemptAfter(1, a);
        attemptAfter(1);
        assertThat(a.works()).isTrue();
        attemptAfter(1);
        assertThat(a.works()).isFalse();
    }

    @Test
    void ofTwoCandidatesForAnExpiredLeaseOneWins() {
        candidate("a");
        Candidate b = candidate("b");
        Candidate c = candidate("c");
        intercept(request -> {
            if (request instanceof ApiRequest.Update) {
                intercept(_ -> {});
                c.elector.tryAcquireOrRenew();
            }
        });

        attemptAfter(15, b);

        assertThat(List.of(b, c)).filteredOn(Candidate::works).containsExactly(c);
    }

    @Test
    void aKilledHolderContinuesAtOnceAndAStoppedOneIsReplacedAtOnce() {
        candidate("a").process.close();
        Candidate restarted = candidate("a");
        Candidate b = candidate("b");
        assertThat(restarted.works()).isTrue();

        restarted.elector.release();
        attemptAfter(0, b);

        assertThat(List.of(restarted, b)).filteredOn(Candidate::works).containsExactly(b);
    }

    @Test
    void aDeletedLeaseStaysWithItsHolder() {
        Candidate a = candidate("a");
        Candidate b = candidate("b");

        delete(ApiKind.LEASE, LEASE);
        attemptAfter(2, b, a);

        assertThat(List.of(a, b)).filteredOn(Candidate::works).containsExactly(a);
    }

    @Test
    void timeWithoutTheLeaseDoesNotCountAgainstNodes() {
        create(
                ApiKind.NODE,
                "{metadata: {name: w}, status: {conditions: [{type: Ready, status: 'True'}]}}");
        Candidate a = candidate("a");
        failRequests("no quorum", _ -> true);
        attemptAfter(9, a);
        assertThat(a.works()).isTrue();
        advanceSeconds(60);
        intercept(_ -> {});

        attemptAfter(1, a);

        advanceSeconds(50);
        assertThat(get(ApiKind.NODE, "w").asNode().ready().isTrue()).isTrue();
        advanceSeconds(5);
        assertThat(get(ApiKind.NODE, "w").asNode().ready().isTrue()).isFalse();
    }

    /// A process that has made its first attempt.
    private Candidate candidate(String identity) {
        List<ControllerContext> terms = new CopyOnWriteArrayList<>();
        List<LeaderElector> built = new ArrayList<>();
        ControllerContext process =
                run(context ->
                        built.add(
                                new LeaderElector(
                                        context,
                                        identity,
                                        nanos::get,
                                        term -> {
                                            terms.add(term);
                                            NodeLifecycleController.register(term);
                                        })));
        var candidate = new Candidate(built.getFirst(), process, terms);
        attemptAfter(0, candidate);
        return candidate;
    }

    /// Advances only the monotonic clock.
    private void attemptAfter(int seconds, Candidate... candidates) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        for (Candidate each : candidates) {
            each.elector.tryAcquireOrRenew();
            settle();
        }
    }
}
