package io.leme.controllers.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.ObjectMeta;
import org.junit.jupiter.api.Test;

class RevisionAnnotationsTest {
    @Test
    void aLongHistoryLosesItsOldestNumbers() {
        ObjectNode set = ApiKind.REPLICA_SET.newObject("default", "web");
        for (int number = 1000; number <= 1500; number++) {
            RevisionAnnotations.renumber(set, number);
        }

        assertThat(
                        ObjectMeta.of(set)
                                .annotations()
                                .get("deployment.kubernetes.io/revision-history"))
                .hasSize(1999)
                .startsWith("1100,1101,")
                .endsWith(",1499");
    }
}
