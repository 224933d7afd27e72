package io.leme.controllers.statefulset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimRetentionTest extends StatefulSetFixture {
    private static final String POLICY =
            "{replicas: 2, persistentVolumeClaimRetentionPolicy:"
                    + " {whenScaled: %s, whenDeleted: %s}}";

    @ParameterizedTest
    @CsvSource({
        "Retain, Retain, '',  ''",
        "Retain, Delete, web, web",
        "Delete, Retain, '',  web-1",
        "Delete, Delete, web, web-1"
    })
    void thePolicyDecidesWhoOwnsAClaim(
            String whenScaled, String whenDeleted, String ofRemaining, String ofRemoved) {
        startWithReadySet(POLICY.formatted(whenScaled, whenDeleted));

        changeSpec("{replicas: 1}");

        assertThat(owners("data-web-0")).isEqualTo(ofRemaining);
        assertThat(owners("data-web-1")).isEqualTo(ofRemoved);
    }

    @Test
    void aChangedPolicyAppliesToExistingClaims() {
        startWithReadySet(POLICY.formatted("Retain", "Delete"));

        changeSpec(POLICY.formatted("Retain", "Retain"));
        assertThat(owners("data-web-0")).isEmpty();
        changeSpec(POLICY.formatted("Retain", "Delete"));
        assertThat(owners("data-web-0")).isEqualTo("web");
    }

    @Test
    void aPodIsNotCreatedUntilTheClaimOfItsPredecessorIsGone() {
        startWithReadySet(POLICY.formatted("Delete", "Retain"));
        changeSpec("{replicas: 1}");
        changeSpec("{replicas: 2}");
        assertThat(names(ApiKind.POD)).containsExactly("web-0");

        delete(ApiKind.VOLUME_CLAIM, "data-web-1");

        assertThat(names(ApiKind.POD)).containsExactly("web-0", "web-1");
        assertThat(owners("data-web-1")).isEmpty();
    }

    @Test
    void aPodIsNotCreatedWhileItsClaimIsBeingDeleted() {
        startWithReadySet("replicas: 1");
        patch(ApiKind.VOLUME_CLAIM, "data-web-0", "metadata: {finalizers: [example.com/hold]}");
        delete(ApiKind.VOLUME_CLAIM, "data-web-0");
        delete(ApiKind.POD, "web-0");
        assertThat(names(ApiKind.POD)).isEmpty();
        assertThat(events("web").getLast()).endsWith("pvc data-web-0 is being deleted");

        patch(ApiKind.VOLUME_CLAIM, "data-web-0", "metadata: {finalizers: ~}");

        assertThat(names(ApiKind.POD)).containsExactly("web-0");
    }

    @Test
    void aClaimWithAnotherControllerIsLeftToIt() {
        create(
                ApiKind.VOLUME_CLAIM,
                """
                metadata:
                  name: data-web-0
                  ownerReferences:
                  - {apiVersion: v1, kind: ConfigMap, name: other, uid: u, controller: true}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """);

        startWithReadySet(POLICY.formatted("Delete", "Delete"));

        assertThat(owners("data-web-0")).isEqualTo("other");
        assertThat(events("web")).anyMatch(event -> event.startsWith("ConflictingController"));
    }

    private String owners(String claim) {
        JsonNode references = get(ApiKind.VOLUME_CLAIM, claim).metadata().path("ownerReferences");
        return String.join(",", references.findValuesAsText("name"));
    }
}
