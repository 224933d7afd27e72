package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.audit.RecordingTrail;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.http.resource.StreamedBody;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.Reservation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The ends of requests that a comparison with kube-apiserver does not reach.
class AuditFilterTest {
    private static final String PODS = "/api/v1/namespaces/n/pods";
    private static final String CODE = "/responseStatus/code";

    private final RecordingTrail log = new RecordingTrail(AuditLevel.METADATA);

    @Test
    void aWatchIsCompleteOnceWhenItStops() {
        var source = new StreamedBody(_ -> {});
        var watch =
                (Reply.Stream) send(PODS, "watch=1", _ -> new Reply.Stream(200, List.of(), source));
        assertThat(log.shown("/stage", CODE)).containsExactly("ResponseStarted 200");

        watch.source().stop();
        watch.source().stop();
        log.trail().close();

        assertThat(log.shown("/stage", CODE))
                .containsExactly("ResponseStarted 200", "ResponseComplete 200");
    }

    @Test
    void anUpgradedConnectionIsCompleteWhenItsSessionIsClosed() {
        var exec =
                (Reply.Upgrade)
                        send(
                                PODS + "/p/exec",
                                "command=ls",
                                _ -> new Reply.Upgrade(List.of(), _ -> {}));
        assertThat(log.shown("/stage", CODE, "/requestURI"))
                .containsExactly("ResponseStarted 101 " + PODS + "/p/exec?command=ls");

        exec.session().close();
        log.trail().close();

        assertThat(log.shown("/stage", CODE)).endsWith("ResponseComplete 101").hasSize(2);
    }

    @Test
    void anUnexpectedExceptionIsAPanicWithoutItsMessage() {
        assertThatThrownBy(() ->
                        send(
                                PODS,
                                "",
                                _ -> {
                                    throw new IllegalStateException("a secret");
                                }))
                .hasMessage("a secret");

        assertThat(log.shown("/stage", CODE, "/responseStatus/message"))
                .containsExactly("Panic 500 APIServer panic'd: java.lang.IllegalStateException");
    }

    @Test
    void aLargeRequestKeepsItsAnnotationsOnItsPlatformThread() throws Exception {
        Reservation memory = new MemoryBudget(1 << 30, System::nanoTime).requests().open(() -> {});
        Handler large =
                _ ->
                        RequestMemory.preemptibly(
                                1 << 20,
                                () -> {
                                    AuditAnnotations.current()
                                            .add(
                                                    "virtual",
                                                    "" + Thread.currentThread().isVirtual());
                                    return Reply.text(200, "");
                                });

        Thread.startVirtualThread(() -> RequestMemory.with(memory, () -> send(PODS, "", large)))
                .join();

        assertThat(log.shown("/annotations/virtual")).containsExactly("false");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /10.0.0.1:5 | '' | '' | [10.0.0.1]
                    /[0:0:0:0:0:0:0:1]:5 | '' | '' | [::1]
                    /[fe80:0:0:0:0:0:0:1%2]:5 | '' | '' | [fe80::1]
                    /10.0.0.1:5 | a.example, 10.0.0.1 | 10.0.0.1 | [10.0.0.1]
                    /10.0.0.1:5 | 10.0.0.1,::2 | '' | [10.0.0.1, ::2, 10.0.0.1]
                    """)
    void thePeerIsTheLastSourceAddress(String remote, String hops, String real, String all) {
        Request request =
                new TestRequest("GET", "/")
                        .from(remote)
                        .headers(Map.of("x-forwarded-for", hops, "x-real-ip", real))
                        .build();

        assertThat(SourceIps.of(request)).hasToString(all);
    }

    private Reply send(String path, String query, Handler handler) {
        String target = query.isEmpty() ? path : path + "?" + query;
        Exchange exchange = new TestRequest("GET", target).from("/10.0.0.1:5").exchange();
        exchange.setInfo(RequestInfoParser.parse("GET", path, exchange.request().query()));
        return new AuditFilter(log.trail())
                .handle(exchange, known -> AuditFilter.receive(known, handler));
    }
}
