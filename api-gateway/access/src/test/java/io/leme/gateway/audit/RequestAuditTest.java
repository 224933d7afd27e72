package io.leme.gateway.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.audit.AuditLevel;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestAuditTest {
    private static final User KIM = new User("kim", "", List.of("a", "b"));
    private static final String TRUNCATED = "/annotations/audit.k8s.io~1truncated";
    private static final AuditPolicy.Scope ALL =
            new AuditPolicy.Scope(AuditLevel.REQUEST_RESPONSE, Set.of(), false);

    @Test
    void anEventIsOneLineWhateverTheCallerSends() {
        var log = new RecordingTrail(AuditLevel.METADATA);
        String odd = "\"}\n{\\\t<&é" + Character.toString(0x2028) + Character.toString(0x1F600);

        RequestAudit audit = receive(log, odd);
        audit.annotations().add(odd, odd);
        finish(audit);

        assertThat(log.lines().getFirst()).hasLineCount(1).endsWith("}\n").doesNotContain("&");
        assertThat(log.shown("/userAgent")).containsExactly(odd);
        assertThat(log.events().getFirst().path("annotations").path(odd).asText()).isEqualTo(odd);
    }

    @Test
    void aStoredObjectWithLineBreaksIsOneLineToo() {
        var lean = new AuditPolicy.Scope(AuditLevel.REQUEST_RESPONSE, Set.of(), true);
        var log = new RecordingTrail(lean, AuditBackend.Format.JSON_LINE, Long.MAX_VALUE);

        RequestAudit audit = receive(log, "");
        audit.setResponseObject(json("{'metadata': {\n M ,\r\n'name': 'a'\n}}\n"));
        finish(audit);

        assertThat(log.lines().getLast()).hasLineCount(1);
        assertThat(log.events().getLast().path("responseObject"))
                .hasToString("{\"metadata\":{\"name\":\"a\"}}");
    }

    @Test
    void timesHaveMicrosecondsAndASlowRequestIsAnnotated() {
        var log = new RecordingTrail(AuditLevel.METADATA);

        RequestAudit audit = receive(log, "");
        log.advance(Duration.ofMillis(1500));
        finish(audit);

        assertThat(
                        log.shown(
                                "/requestReceivedTimestamp",
                                "/stageTimestamp",
                                "/annotations/apiserver.latency.k8s.io~1total"))
                .containsExactly("2026-01-02T03:04:05.000670Z 2026-01-02T03:04:06.500670Z 1.5s");
    }

    @Test
    void theLegacyFormatIsThatOfKubernetes() {
        var log = new RecordingTrail(ALL, AuditBackend.Format.LEGACY_LINE, Long.MAX_VALUE);

        RequestAudit audit = receive(log, "a\nb");
        audit.setImpersonatedUser(new User("lee", "", List.of("c")), "");
        finish(audit);

        assertThat(log.lines())
                .containsExactly(
                        """
                        2026-01-02T03:04:05.00067Z AUDIT: id="7" stage="RequestReceived" \
                        ip="10.0.0.1" method="list" user="kim" groups="\\"a\\",\\"b\\"" \
                        as="<self>" asgroups="<lookup>" user-agent="a\\nb" namespace="n" \
                        uri="/p" response="<deferred>"
                        """,
                        """
                        2026-01-02T03:04:05.00067Z AUDIT: id="7" stage="ResponseComplete" \
                        ip="10.0.0.1" method="list" user="kim" groups="\\"a\\",\\"b\\"" \
                        as="lee" asgroups="\\"c\\"" user-agent="a\\nb" namespace="n" \
                        uri="/p" response="200"
                        """);
    }

    @Test
    void aLargeEventLosesItsBodiesAndIsDroppedIfThatIsNotEnough() {
        var log = new RecordingTrail(ALL, AuditBackend.Format.JSON_LINE, 800);

        RequestAudit audit = receive(log, "");
        audit.setRequestPatch(TextNode.valueOf("x".repeat(800)));
        finish(audit);
        finish(receive(log, "x".repeat(800)));

        assertThat(log.shown("/stage", "/requestObject", TRUNCATED))
                .containsExactly("RequestReceived - -", "ResponseComplete - true");
        assertThat(log.metrics()).contains("apiserver_audit_error_total{plugin=\"truncate\"} 2");
    }

    @Test
    void aListBeyondTheMemoryLimitIsLeftOut() {
        var log = new RecordingTrail(AuditLevel.REQUEST_RESPONSE);

        RequestAudit audit = receive(log, "");
        audit.setResponseList(
                List.of(), out -> out.write(new byte[RecordingTrail.MAX_LIST_BYTES + 1]));
        finish(audit);

        assertThat(log.shown("/responseObject", TRUNCATED)).containsExactly("- true");
    }

    @Test
    void aStrictBackendThatFailsRefusesTheRequest() {
        var log = new RecordingTrail(ALL, AuditBackend.Format.JSON_LINE, Long.MAX_VALUE);
        log.failWrites();

        assertThatThrownBy(() -> receive(log, ""))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("failed to store audit event");
        assertThat(log.metrics())
                .contains(
                        "apiserver_audit_requests_rejected_total 1",
                        "apiserver_audit_event_total 1",
                        "apiserver_audit_level_total{level=\"RequestResponse\"} 1",
                        "apiserver_audit_error_total{plugin=\"log\"} 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    {'metadata':{M}} | {'metadata':{}}
                    {'metadata':{M,'a':1}} | {'metadata':{'a':1}}
                    {'metadata':{'a':1,M,'b':2}} | {'metadata':{'a':1,'b':2}}
                    {'items':[1,{'metadata':{'a':1,M}},{}]} | {'items':[1,{'metadata':{'a':1}},{}]}
                    {'rows':[{'object':{'metadata':{M}}}]} | {'rows':[{'object':{'metadata':{}}}]}
                    {'metadata':1,'items':null,'spec':{M}} | {'metadata':1,'items':null,'spec':{M}}
                    """)
    void managedFieldsAreCutOutOfObjectsListsAndTables(String before, String after) {
        assertThat(ManagedFieldsRemoval.of(json(before))).isEqualTo(json(after));
    }

    private static byte[] json(String text) {
        return text.replace("M", "'managedFields':[{'a':'}'}]")
                .replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
    }

    private static RequestAudit receive(RecordingTrail log, String userAgent) {
        var pods = new AuditedObject(new GroupVersionResource("", "v1", "pods"), "", "n", "");
        RequestAudit audit =
                log.trail()
                        .open(
                                new AuditedRequest(
                                        "7",
                                        "/p",
                                        "/p",
                                        "list",
                                        Optional.of(pods),
                                        List.of("10.0.0.1"),
                                        userAgent,
                                        false));
        audit.receive(KIM);
        return audit;
    }

    private static void finish(RequestAudit audit) {
        audit.respond(200);
        audit.complete();
    }
}
