package io.leme.controllers.owner;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.codec.GoJson;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RevisionHistoryTest extends ClusterFixture {
    private static final String HASH_LABEL = "controller.kubernetes.io/hash";
    private static final String SET =
            """
            metadata: {name: web, annotations: {kubernetes.io/change-cause: first}}
            spec:
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: c, image: v1, args: ["a && b >c \\U0001F600 \\e\\n"]}]}
            """;

    /// The name that kube-controller-manager gives to the revision of [#SET].
    private static final String NAME = "web-5f678f4754";

    private RevisionHistory history;

    @BeforeEach
    void createTheSet() {
        create(ApiKind.STATEFUL_SET, SET);
        run(context ->
                history =
                        new RevisionHistory(
                                context, context.clientOf("statefulset-controller"), HASH_LABEL));
    }

    @Test
    void aRevisionHasTheNameAndTheBytesThatKubernetesComputes() {
        KubeObject revision = record().latest();

        assertThat(revision.name()).isEqualTo(NAME);
        assertThat(revision.meta().labels())
                .isEqualTo(Map.of("app", "web", HASH_LABEL, "5f678f4754"));
        assertThat(revision.annotation("kubernetes.io/change-cause")).contains("first");
        assertThat(RevisionData.hash(get(ApiKind.CONTROLLER_REVISION, NAME).tree().get("data"), 0))
                .isEqualTo("5f678f4754");
    }

    @Test
    void anUndoAsByKubectlMakesTheEarlierRevisionTheLatest() {
        KubeObject first = record().latest();
        patch(ApiKind.STATEFUL_SET, "web", "spec: {template: {spec: {hostname: other}}}");
        KubeObject second = record().latest();

        admin.patch(get(ApiKind.STATEFUL_SET, "web"), "", (ObjectNode) first.tree().get("data"));
        Revisions revisions = record();

        assertThat(revisions.latest().uid()).isEqualTo(first.uid());
        assertThat(revisions.latest().tree().path("revision").asInt()).isEqualTo(3);
        assertThat(revisions.older()).extracting(KubeObject::name).containsExactly(second.name());
    }

    @Test
    void aNameThatIsTakenRaisesTheCollisionCount() {
        create(
                ApiKind.CONTROLLER_REVISION,
                "{metadata: {name: %s}, revision: 1, data: {other: true}}".formatted(NAME));

        Revisions revisions = record();

        assertThat(revisions.collisionCount()).isOne();
        assertThat(revisions.latest().name()).isNotEqualTo(NAME);
    }

    @Test
    void anOrphanOfAnOlderKubernetesIsAdoptedWithItsDataUnchanged() {
        JsonNode data = RevisionData.of(get(ApiKind.STATEFUL_SET, "web").spec().get("template"));
        data.withObject("/spec/template/metadata").putNull("creationTimestamp");
        ObjectNode orphan = yaml("metadata: {namespace: default, name: old, labels: {app: web}}");
        admin.create(ApiKind.CONTROLLER_REVISION, orphan.put("revision", 4).set("data", data));

        KubeObject adopted = record().latest();

        assertThat(adopted.name()).isEqualTo("old");
        assertThat(adopted.isControlledBy(get(ApiKind.STATEFUL_SET, "web"))).isTrue();
        assertThat(GoJson.of(adopted.tree().get("data"))).isEqualTo(GoJson.of(data));
    }

    private Revisions record() {
        settle();
        return history.record(get(ApiKind.STATEFUL_SET, "web"));
    }
}
