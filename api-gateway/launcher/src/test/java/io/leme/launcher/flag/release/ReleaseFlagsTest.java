package io.leme.launcher.flag.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.fixtures.SourceTree;
import io.leme.launcher.flag.ParsedFlags;
import io.leme.launcher.flag.release.FeatureGatesFlag.GateSupport;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.release.KubernetesRelease;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The texts of errors are those of kube-apiserver 1.37, except where it would start.
class ReleaseFlagsTest {
    private final List<String> notices = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1.35, 35", "kube=1.36, 36", "v1.37.0, 37"})
    void aVersionMayNameItsComponent(String value, int minor) {
        assertThat(VersionFlag.minor(List.of(value), 35, 37)).contains(minor);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1.34           | version 1.34 is not between [1.35, 1.37]
                    2.36           | version 2.36 is not between
                    1.36.8         | patch version not allowed
                    wardle=1.36    | component not registered: wardle
                    1.36,kube=1.36 | duplicate version flag
                    newest         | newest is not a version
                    """)
    void badVersionsAreRefused(String value, String error) {
        assertThatThrownBy(() -> VersionFlag.minor(split(value), 35, 37))
                .hasMessageStartingWith(error);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "RotateKubeletServerCertificate=true",
                "kube:WatchList=true,kube:ImageVolume=1",
                "AllAlpha=false",
                "SidecarContainers=true"
            })
    void gatesAtTheirDefaultsChangeNothing(String value) {
        assertThat(gates(value)).isEqualTo(Features.STANDARD);
        assertThat(notices).isEmpty();
    }

    @Test
    void gatesOfOtherComponentsAndOptimizationsAreAcceptedWithANotice() {
        var _ = gates("RotateKubeletServerCertificate=false,EtcdRangeStream=false");

        assertThat(notices)
                .singleElement()
                .asString()
                .endsWith("EtcdRangeStream=false, RotateKubeletServerCertificate=false");
    }

    @Test
    void aGateThatWorksIsChanged() {
        assertThat(gates("HPAScaleToZero=false"))
                .isEqualTo(Features.STANDARD.with(FeatureGate.HPA_SCALE_TO_ZERO, false));
        assertThat(notices).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Unheard=true                    | unrecognized feature gate: Unheard
                    WatchList                       | missing bool value for WatchList
                    WatchList=yes                   | invalid value of WatchList=yes
                    ImageVolume=false               | to false, feature is locked to true
                    wardle:WatchList=true           | component not registered: wardle
                    kube:KMSv1=false,WatchList=true | do not mix use
                    ClusterTrustBundle=false        | are disabled: [ClusterTrustBundle]
                    CBORServingAndStorage=true      | does not implement CBORServingAndStorage=true
                    KMSv1=true                      | does not implement KMSv1=true
                    AllAlpha=true,AllBeta=true      | CSIVolumeHealth=true
                    """)
    void badGatesAreRefused(String value, String error) {
        assertThatThrownBy(() -> gates(value)).hasMessageContaining(error);
    }

    @Test
    void theDocsNameEachGateThatWorks() throws IOException {
        String page = Files.readString(SourceTree.path("docs/gateway/versions.md"));

        assertThat(GateSupport.load(Features.STANDARD))
                .allSatisfy((gate, support) -> {
                    if (support == GateSupport.WORKS) {
                        assertThat(page).contains("`" + gate + "`");
                    }
                });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --min-compatibility-version=1.37 | --min-compatibility-version: 1.37 would
                    --emulation-forward-compatible   | needs an --emulated-version below 1.37
                    --emulated-version=1.38          | --emulated-version: version 1.38 is not
                    """)
    void aProblemNamesItsFlag(String flag, String problem) {
        assertThatThrownBy(() -> ParsedFlags.gateway(flag)).hasMessageContaining(problem);
    }

    @Test
    void aGateOfALaterReleaseIsRefused() {
        var flag = new FeatureGatesFlag(KubernetesRelease.V1_36, 35);

        assertThatThrownBy(() -> flag.parse(List.of("HPAGeneration=false"), notices::add))
                .hasMessageContaining("feature is PreAlpha at emulated version 1.36");
    }

    @ParameterizedTest
    @EnumSource(KubernetesRelease.class)
    void theDefaultsOfEachReleaseAreValidAndTheSupportedGatesExist(KubernetesRelease release) {
        Features defaults = Features.of(release);

        assertThat(
                        new FeatureGatesFlag(release, release.minor() - 1)
                                .parse(List.of(), notices::add))
                .isEqualTo(defaults);
        assertThat(defaults.gates().keySet()).containsAll(GateSupport.load(defaults).keySet());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    batch/v1=false                              | batch | jobs     | false
                    batch/v1=false                              | apps  | replicas | true
                    batch/v1/cronjobs=false                     | batch | cronjobs | false
                    batch/v1/cronjobs=false                     | batch | jobs     | true
                    batch/v1=false,batch/v1/jobs                | batch | jobs     | true
                    api/all=false,api/v1=true                   | ''    | pods     | true
                    api/all=false,api/v1=true                   | batch | jobs     | false
                    api/all=false,api/v1=true                   | a.org | boats    | true
                    api/ga=true,api/all=false                   | batch | jobs     | true
                    /v1/pods=false                              | ''    | pods     | false
                    batch/v1beta1=true,api/legacy=false         | batch | jobs     | true
                    api/all=true,api/beta=false,api/alpha=false | batch | jobs     | true
                    """)
    void theMostSpecificKeyDecidesWhatIsServed(
            String value, String group, String resource, boolean served) {
        assertThat(
                        config(value, Features.STANDARD, false)
                                .serves(new GroupVersionResource(group, "v1", resource)))
                .isEqualTo(served);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    api/all=false                   | invalid runtime-config with only api/all=false
                    api/beta=0                      | invalid value api/beta=0
                    batch=false                     | runtime-config invalid key batch
                    a.org/v1=true                   | unknown api groups a.org/v1
                    batch/v2=true                   | batch/v2 that has not been registered
                    batch/v1=no                     | invalid value of batch/v1: no
                    batch/v1/Jobs=false             | resource is always lowercase plural
                    api/all=true                    | resource.k8s.io/v1beta2, scheduling.k8s.io/
                    resource.k8s.io/v1beta2         | can't switch on resource.k8s.io/v1beta2
                    storage.k8s.io/v1beta1/things   | switch on storage.k8s.io/v1beta1
                    """)
    void badRuntimeConfigsAreRefused(String value, String error) {
        assertThatThrownBy(() -> config(value, Features.STANDARD, false))
                .hasMessageContaining(error);
    }

    @Test
    void anEmulatedReleaseRefusesTheResourcesOfLaterOnes() {
        Features old = Features.of(KubernetesRelease.V1_36);
        String error = "devicetaintrules, which is introduced at 1.37";

        assertThat(config("resource.k8s.io/v1", old, false)).isEqualTo(RuntimeConfig.STANDARD);
        assertThatThrownBy(() -> config("resource.k8s.io/v1", old, true))
                .hasMessageContaining(error);
        assertThatThrownBy(() -> config("resource.k8s.io/v1/devicetaintrules", old, false))
                .hasMessageContaining(error);
    }

    @Test
    void forwardCompatibilitySwitchesOnTheHigherVersion() {
        Features old = Features.of(KubernetesRelease.V1_36);
        var higher = new GroupVersionResource("autoscaling", "v2", "horizontalpodautoscalers");

        assertThat(config("api/all=false,autoscaling/v1", old, false).serves(higher)).isFalse();
        assertThat(config("api/all=false,autoscaling/v1", old, true).serves(higher)).isTrue();
        assertThat(config("autoscaling/v2=false", old, true).serves(higher)).isFalse();
    }

    private Features gates(String value) {
        return new FeatureGatesFlag(KubernetesRelease.V1_37, 36).parse(split(value), notices::add);
    }

    private static RuntimeConfig config(String value, Features features, boolean forward) {
        return RuntimeConfigFlag.parse(
                split(value), features, new RuntimeConfigFlag.Forward(forward, forward));
    }

    private static List<String> split(String value) {
        return List.of(value.split(","));
    }
}
