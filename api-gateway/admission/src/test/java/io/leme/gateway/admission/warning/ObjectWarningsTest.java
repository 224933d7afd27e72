package io.leme.gateway.admission.warning;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.admission.AdmissionFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The expectations are the warnings of kube-apiserver 1.36 about the same objects.
class ObjectWarningsTest extends AdmissionFixture {
    @BeforeEach
    void start() {
        use(new ObjectWarnings());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'nodeSelector':{'beta.kubernetes.io/arch':'amd64'}|spec.nodeSelector"
                        + "[beta.kubernetes.io/arch]: deprecated since v1.14; use"
                        + " \"kubernetes.io/arch\" instead",
                "'affinity':{'nodeAffinity':{'requiredDuringSchedulingIgnoredDuringExecution':"
                        + "{'nodeSelectorTerms':[{'matchExpressions':[{'key':"
                        + "'beta.kubernetes.io/os','operator':'Exists'}]}]}}}"
                        + "|spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExec"
                        + "ution"
                        + ".nodeSelectorTerms[0].matchExpressions[0].key: beta.kubernetes.io/os is"
                        + " deprecated since v1.14; use \"kubernetes.io/os\" instead",
                "'topologySpreadConstraints':[{'maxSkew':1,'topologyKey':'a','whenUnsatisfiable':"
                        + "'DoNotSchedule'}]|spec.topologySpreadConstraints[0].labelSelector: a "
                        + "null"
                        + " labelSelector results in matching no pod",
                "'hostAliases':[{'ip':'1.2.3.4','hostnames':['a']},"
                        + "{'ip':'1.2.3.4','hostnames':['b']}]"
                        + "|spec.hostAliases[1].ip: duplicate ip \"1.2.3.4\"",
                "'imagePullSecrets':[{'name':'a'},{'name':'a'}]"
                        + "|spec.imagePullSecrets[1].name: duplicate name \"a\"",
                "'volumes':[{'name':'v','glusterfs':{'endpoints':'e','path':'p'}}]"
                        + "|spec.volumes[0].glusterfs: deprecated in v1.25, non-functional in "
                        + "v1.26+",
                "'initContainers':[{'name':'i','image':'i','env':[{'name':'A','value':'a'},"
                        + "{'name':'A','value':'b'}]}]|spec.initContainers[0].env[1]: hides "
                        + "previous"
                        + " definition of \"A\", which may be dropped when using apply",
                "'initContainers':[{'name':'i','image':'i','resources':{'requests':"
                        + "{'ephemeral-storage':'1500m'}}}]|spec.initContainers[0].resources.req"
                        + "uests"
                        + "[ephemeral-storage]: fractional byte value \"1500m\" is invalid, must be"
                        + " an integer"
            })
    void aPodIsWarnedOf(String spec, String warning) {
        create(
                "pods",
                "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c','image':'i'}],"
                        + spec
                        + "}}");

        assertThat(warnings).containsExactly(warning);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "services|{'spec':{'clusterIP':'None','sessionAffinity':'ClientIP',"
                        + "'ports':[{'port':1}]}}"
                        + "|spec.SessionAffinity is ignored for headless services",
                "services|{'spec':{'externalIPs':['1.2.3.4'],'ports':[{'port':1}]}}"
                        + "|spec.externalIPs is deprecated and may no longer be implemented in some"
                        + " clusters",
                "persistentvolumeclaims|{'spec':{'accessModes':['ReadWriteOnce'],"
                        + "'resources':{'requests':{'storage':'1500m'}}}}"
                        + "|spec.resources.requests[storage]: fractional byte value \"1500m\" is"
                        + " invalid, must be an integer",
                "deployments|{'spec':{'selector':{'matchLabels':{'a':'b'}},'template':{'metadata':"
                        + "{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'i',"
                        + "'env':"
                        + "[{'name':'A'},"
                        + "{'name':'A'}]}]}}}}|spec.template.spec.containers[0].env[1]:"
                        + " hides previous definition of \"A\", which may be dropped when using "
                        + "apply"
            })
    void otherKindsAreWarnedOf(String plural, String object, String warning) {
        create(plural, "{'metadata':{'name':'o'}," + object.substring(1));

        assertThat(warnings).containsExactly(warning);
    }

    @Test
    void whatIsFineHasNoWarning() {
        create(
                "pods",
                "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c','image':'i','env':"
                        + "[{'name':'A'},{'name':'B'}],'resources':{'limits':{'cpu':'100m',"
                        + "'memory':'1Gi'}}}]}}");

        assertThat(warnings).isEmpty();
    }
}
