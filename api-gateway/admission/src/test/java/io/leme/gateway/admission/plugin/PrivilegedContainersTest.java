package io.leme.gateway.admission.plugin;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.admission.AdmissionRequest;
import io.leme.machinery.meta.status.ApiException;
import org.junit.jupiter.api.Test;

class PrivilegedContainersTest {
    private static final String SPEC =
            "{'containers':[{'name':'a'},{'name':'b','securityContext':{'privileged':%s}}]}";

    @Test
    void aPrivilegedContainerIsForbiddenWhereverAPodComesFrom() {
        String pod = "{'spec':" + SPEC.formatted(true) + "}";

        assertThatThrownBy(() -> validate(AdmissionRequests.create("pods", pod)))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining(
                        "spec.containers[1].securityContext.privileged: Forbidden: disallowed by"
                                + " cluster policy");
        assertThatThrownBy(() ->
                        validate(
                                AdmissionRequests.create(
                                        "replicationcontrollers",
                                        "{'spec':{'template':" + pod + "}}")))
                .hasMessageContaining("spec.template.spec.containers[1]");
    }

    @Test
    void processesOfAWindowsHostAreRefused() {
        String pod =
                "{'spec':{'securityContext':{'windowsOptions':{'hostProcess':true}},"
                        + "'containers':[{}]}}";

        assertThatThrownBy(() -> validate(AdmissionRequests.create("pods", pod)))
                .hasMessageEndingWith(
                        "spec: Forbidden: hostProcess containers are disallowed by cluster policy");
    }

    @Test
    void aStoredPrivilegedContainerMayStayButNoOtherMayJoinIt() {
        String plain = "{'spec':{'template':{'spec':" + SPEC.formatted(false) + "}}}";
        String stored = plain.replace("false", "true");
        String scaled = stored.replace("{'template'", "{'replicas':0,'template'");
        String more =
                stored.replace(
                        "{'name':'a'}", "{'name':'a','securityContext':{'privileged':true}}");

        assertThatCode(() -> update(stored, scaled)).doesNotThrowAnyException();
        assertThatThrownBy(() -> update(plain, stored)).hasMessageContaining("containers[1]");
        assertThatThrownBy(() -> update(stored, more))
                .hasMessageContaining("containers[0]")
                .hasMessageNotContaining("containers[1]");
    }

    private static void update(String before, String after) {
        validate(AdmissionRequests.update("replicationcontrollers", before, after));
    }

    @Test
    void othersAreAllowed() {
        String pod = "{'spec':" + SPEC.formatted(false) + "}";

        assertThatCode(() -> validate(AdmissionRequests.create("pods", pod)))
                .doesNotThrowAnyException();
        assertThatCode(() -> validate(AdmissionRequests.delete("pods", pod)))
                .doesNotThrowAnyException();
    }

    private static void validate(AdmissionRequest request) {
        new PrivilegedContainers().validate(request);
    }
}
