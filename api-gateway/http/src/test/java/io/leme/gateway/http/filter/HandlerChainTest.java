package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.TokenFileAuthenticator;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.flow.FlowControl;
import io.leme.gateway.flow.TestFlows;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerChainTest {
    private static final Handler FINE = _ -> Reply.text(200, "fine");
    private static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();

    @AutoClose
    private final RequestDeadlineFilter deadlines =
            new RequestDeadlineFilter(RequestLimits.STANDARD, System::nanoTime);

    @TempDir Path temporary;
    private Path tokens;

    @BeforeEach
    void writeTokens() throws IOException {
        tokens = temporary.resolve("tokens.csv");
        Files.writeString(tokens, "root,admin,1,system:masters\nuser,jane,2\n");
    }

    @Test
    void anAdministratorPasses() {
        assertThat(body(chain(FINE), get("/api/v1/configmaps", "root"))).isEqualTo("fine");
    }

    @Test
    void healthAndVersionAreOpenToAll() {
        for (String path : List.of("/healthz", "/livez", "/readyz/ping", "/version")) {
            assertThat(chain(FINE).handle(get(path, "")).code()).as(path).isEqualTo(200);
        }
    }

    @Test
    void whoShowsNothingIsToldNothing() {
        Reply reply = chain(FINE).handle(get("/no/such/path/at/all", ""));

        assertThat(reply.code()).isEqualTo(401);
        assertThat(text(reply))
                .isEqualTo(
                        """
                        {"kind":"Status","apiVersion":"v1","metadata":{},"status":"Failure",\
                        "message":"Unauthorized","reason":"Unauthorized","code":401}
                        """);
    }

    @Test
    void badCredentialsAreWorseThanNone() {
        assertThat(chain(FINE).handle(get("/version", "wrong")).code()).isEqualTo(401);
    }

    @Test
    void othersMayLookAtDiscoveryAlone() {
        assertThat(chain(FINE).handle(get("/apis", "user")).code()).isEqualTo(200);

        Reply reply = chain(FINE).handle(get("/api/v1/namespaces/n/configmaps/x", "user"));
        assertThat(reply.code()).isEqualTo(403);
        assertThat(text(reply))
                .contains(
                        """
                        "message":"configmaps \\"x\\" is forbidden: User \\"jane\\" cannot get \
                        resource \\"configmaps\\" in API group \\"\\" in the namespace \\"n\\""\
                        """,
                        """
                        "reason":"Forbidden","details":{"name":"x","kind":"configmaps"},\
                        """);
        assertThat(body(chain(FINE), get("/metrics", "user")))
                .contains("forbidden: User \\\"jane\\\" cannot get path \\\"/metrics\\\"");
    }

    @Test
    void anAdministratorMayActAsSomebodyElseAndIsThenNoMoreThanThat() {
        var asJane = Map.of("impersonate-user", "jane");

        assertThat(body(chain(FINE), exchange("GET", "/api/v1/pods", "root", asJane)))
                .contains("User \\\"jane\\\" cannot list resource \\\"pods\\\"");
        assertThat(body(chain(FINE), exchange("GET", "/apis", "root", asJane))).isEqualTo("fine");
        assertThat(body(chain(FINE), exchange("GET", "/apis", "user", asJane)))
                .contains("User \\\"jane\\\" cannot impersonate-on:user-info:get path");
    }

    @Test
    void everyAnswerCarriesAnAuditIdTheCallersOwnIfItHasOne() {
        assertThat(field(chain(FINE).handle(get("/nowhere", "")), "audit-id")).isNotEmpty();

        Exchange named = exchange("GET", "/version", "", Map.of("audit-id", "mine"));
        assertThat(field(chain(FINE).handle(named), "audit-id")).isEqualTo("mine");
    }

    @Test
    void nothingIsToBeKeptByCaches() {
        assertThat(field(chain(FINE).handle(get("/version", "")), "cache-control"))
                .isEqualTo("no-cache, private");
    }

    @Test
    void aFaultOfOursIsAnInternalErrorWithoutItsInsides() {
        Handler broken =
                _ -> {
                    throw new IllegalStateException("secret insides");
                };

        Reply reply = chain(broken).handle(get("/version", ""));

        assertThat(reply.code()).isEqualTo(500);
        assertThat(text(reply)).contains("InternalError").doesNotContain("secret insides");
    }

    @Test
    void aStatusThatAsksToComeBackSaysSoInAHeaderToo() {
        Handler busy =
                _ -> {
                    throw ApiErrors.tooManyRequests("busy", 3);
                };

        assertThat(field(chain(busy).handle(get("/version", "")), "retry-after")).isEqualTo("3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "application/vnd.kubernetes.protobuf | true",
                "application/vnd.kubernetes.protobuf,application/json | true",
                "application/json,application/vnd.kubernetes.protobuf | false",
                "image/png | false"
            })
    void whoPrefersProtobufIsToldErrorsInIt(String accepted, boolean protobuf) {
        Exchange exchange = exchange("GET", "/nowhere", "", Map.of("accept", accepted));

        Reply reply = chain(FINE).handle(exchange);

        assertThat(field(reply, "content-type"))
                .isEqualTo("application/" + (protobuf ? "vnd.kubernetes.protobuf" : "json"));
        ObjectNode status = ApiErrors.unauthorized().status().toJson();
        assertThat(((Reply.Full) reply).body())
                .isEqualTo(
                        protobuf
                                ? new ProtobufWriter(SCHEMAS).write(status)
                                : JsonText.line(JsonText.compact(status)));
    }

    @Test
    void tooManyAtOnceAreTurnedAwayInPlainText() {
        FlowControl flows = TestFlows.withSeats(1);
        Handler holdsTheSeat = _ -> chain(FINE, flows).handle(get("/version", ""));

        Reply reply = chain(holdsTheSeat, flows).handle(get("/version", ""));

        assertThat(reply.code()).isEqualTo(429);
        assertThat(text(reply)).isEqualTo("Too many requests, please try again later.\n");
        assertThat(field(reply, "retry-after")).isEqualTo("1");
        assertThat(chain(FINE, flows).handle(get("/version", "")).code()).isEqualTo(200);
    }

    @Test
    void warningsAreQuotedAndToldOnce() {
        Handler warning =
                exchange -> {
                    exchange.warn("unknown field \"spec.a\"");
                    exchange.warn("unknown field \"spec.a\"");
                    return Reply.text(200, "");
                };

        assertThat(chain(warning).handle(get("/version", "")).fields())
                .filteredOn(field -> field.name().equals("warning"))
                .extracting(HttpField::value)
                .containsExactly("299 - \"unknown field \\\"spec.a\\\"\"");
    }

    @Test
    void warningsAreFewAndShort() {
        for (int length : List.of(1, 200, 100_000)) {
            Handler warning =
                    exchange -> {
                        for (int i = 0; i < 500; i++) {
                            exchange.warn(i + "w".repeat(length));
                        }
                        assertThat(String.join("", exchange.warnings()).length())
                                .isLessThan(80_000);
                        return Reply.text(200, "");
                    };

            assertThat(chain(warning).handle(get("/version", "")).fields())
                    .filteredOn(field -> field.name().equals("warning"))
                    .hasSizeBetween(16, 64)
                    .allMatch(field -> field.value().length() < 300);
        }
    }

    @Test
    void largeAnswersAreCompressedForThoseWhoCanUndoIt() {
        Handler large = _ -> Reply.text(200, "x".repeat(GzipFilter.SMALLEST + 1));
        var gzip = Map.of("accept-encoding", "gzip");

        Reply compressed = chain(large).handle(exchange("GET", "/version", "", gzip));
        assertThat(field(compressed, "content-encoding")).isEqualTo("gzip");
        assertThat(((Reply.Full) compressed).body()).hasSizeLessThan(2000);
        assertThat(field(chain(large).handle(get("/version", "")), "content-encoding")).isEmpty();
    }

    @Test
    void aRequestThatTakesTooLongIsEnded() {
        Handler slow =
                _ -> {
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        throw new IllegalStateException(e);
                    }
                    return Reply.text(200, "late");
                };
        var exchange = get("/version?timeout=50ms", "");

        Reply reply = chain(slow).handle(exchange);

        assertThat(reply.code()).isEqualTo(504);
        assertThat(text(reply)).contains("\"reason\":\"Timeout\"");
        assertThat(Thread.interrupted()).isFalse();
    }

    private Handler chain(Handler handler) {
        return chain(handler, TestFlows.withSeats(100));
    }

    private Handler chain(Handler handler, FlowControl flows) {
        return HandlerChain.around(
                handler,
                new HandlerChain.Parts(
                        TokenFileAuthenticator.read(tokens, TokenScope.STANDARD),
                        new BuiltInRules(),
                        new RuleFreshness(() -> true, Duration.ZERO, () -> 0, 0),
                        flows,
                        AuditTrail.NONE,
                        deadlines,
                        InstantSource.system()),
                new RequestMetrics(() -> 0),
                new ProtobufWriter(SCHEMAS),
                Features.STANDARD,
                Optional.empty());
    }

    private static Exchange get(String path, String token) {
        return exchange("GET", path, token, Map.of());
    }

    private static Exchange exchange(
            String method, String path, String token, Map<String, String> headers) {
        return new TestRequest(method, path).token(token).headers(headers).exchange();
    }

    private static String body(Handler handler, Exchange exchange) {
        return text(handler.handle(exchange));
    }

    private static String text(Reply reply) {
        return new String(((Reply.Full) reply).body(), StandardCharsets.UTF_8);
    }

    private static String field(Reply reply, String name) {
        return reply.fields().stream()
                .filter(field -> field.name().equals(name))
                .map(HttpField::value)
                .findFirst()
                .orElse("");
    }
}
