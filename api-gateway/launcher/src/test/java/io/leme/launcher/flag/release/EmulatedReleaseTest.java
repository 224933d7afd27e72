package io.leme.launcher.flag.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.lifecycle.Closer;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A gateway that emulates 1.35, with a version and a resource switched off.
@Tag("server")
class EmulatedReleaseTest {
    @AutoClose private static final Closer CLOSER = new Closer();
    private static ConfiguredGateway gateway;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        TestStore store = CLOSER.add(new TestStore(folder.resolve("store")));
        gateway =
                CLOSER.add(
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                store.endpoint(),
                                "--emulated-version=kube=1.35",
                                "--feature-gates=MaxUnavailableStatefulSet=true",
                                "--runtime-config=batch/v1=false,/v1/limitranges=false"));
    }

    @Test
    void theVersionNamesTheEmulatedRelease() throws Exception {
        assertThat(gateway.get("/version?pretty=false").body())
                .contains(
                        "\"minor\":\"37\"",
                        "\"emulationMinor\":\"35\"",
                        "\"minCompatibilityMinor\":\"34\"");
    }

    @Test
    void theKindsOfLaterReleasesAreNotServed() throws Exception {
        assertThat(gateway.get("/apis").body()).doesNotContain("storagemigration");
        assertThat(gateway.get("/apis/admissionregistration.k8s.io/v1").body())
                .contains("validatingadmissionpolicies")
                .doesNotContain("mutatingadmissionpolicies");
        assertThat(gateway.get("/apis/certificates.k8s.io/v1/clustertrustbundles").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aFieldIsKeptOnlyIfItsGateIsOn() throws Exception {
        String sets = "/apis/apps/v1/namespaces/default/statefulsets";
        gateway.create(
                sets,
                """
                {"metadata": {"name": "db"}, "spec": {"selector": {"matchLabels": {"a": "b"}},
                  "updateStrategy": {"rollingUpdate": {"maxUnavailable": 3}},
                  "template": {"metadata": {"labels": {"a": "b"}}, "spec": {
                    "containers": [{"name": "c", "image": "i"}],
                    "volumes": [{"name": "v", "projected": {"sources": [
                      {"clusterTrustBundle": {"name": "roots", "path": "ca.crt"}}]}}]}}}}
                """);

        assertThat(gateway.get(sets + "/db").body())
                .contains("\"maxUnavailable\":3")
                .doesNotContain("ca.crt");
    }

    @Test
    void whatIsSwitchedOffIsNeitherServedNorDescribed() throws Exception {
        for (String path :
                List.of(
                        "/apis/batch",
                        "/apis/batch/v1/jobs",
                        "/openapi/v3/apis/batch/v1",
                        "/api/v1/limitranges",
                        "/api/v1/limitranges?watch=true",
                        "/apis/apiregistration.k8s.io/v1/apiservices/v1.batch")) {
            assertThat(gateway.get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(gateway.get("/api/v1").body())
                .contains("configmaps")
                .doesNotContain("limitranges");
    }

    /// The plugin LimitRanger reads the resource that is switched off.
    @Test
    void admissionGoesOnWithoutAResourceThatItReads() throws Exception {
        gateway.create(
                "/api/v1/namespaces/default/persistentvolumeclaims",
                """
                {"metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"],
                  "resources": {"requests": {"storage": "1Gi"}}}}
                """);
    }
}
