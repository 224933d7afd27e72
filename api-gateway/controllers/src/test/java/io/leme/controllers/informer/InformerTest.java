package io.leme.controllers.informer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InformerTest {
    private final Informer informer = new Informer(ApiKind.POD, _ -> {});

    @Test
    void aNewListIsReportedAsTheChangesThatTheWatchHasMissed() {
        replace(
                List.of(
                        pod("same", "1", 1),
                        pod("changed", "2", 2),
                        pod("gone", "3", 3),
                        pod("replaced", "4", 4)));
        List<String> changes = new ArrayList<>();
        informer.addListener(change ->
                changes.add(change.getClass().getSimpleName() + " " + change.object().uid()));
        changes.clear();

        replace(List.of(pod("same", "1", 1), pod("changed", "2", 5), pod("replaced", "5", 6)));

        assertThat(changes).containsExactly("Deleted 3", "Updated 2", "Deleted 4", "Added 5");
    }

    @Test
    void anIndexFollowsChangedLabelsAndDeletions() {
        informer.put(pod("a", "1", 1));
        informer.put(pod("b", "2", 1));
        assertThat(selected("version=1")).containsExactlyInAnyOrder("a", "b");

        informer.put(pod("a", "1", 2));
        informer.remove(pod("b", "2", 3));

        assertThat(selected("version=1")).isEmpty();
        assertThat(selected("version=2")).containsExactly("a");
        assertThat(selected("version in (1,2)")).containsExactly("a");
    }

    /// The watch may be faster than the response to the deletion.
    @Test
    void aDeletionIsPendingUntilTheListenersHaveBeenTold() {
        KubeObject pod = pod("a", "1", 1);
        informer.pending().listed(1, 0);
        List<Boolean> waits = new ArrayList<>();
        informer.put(pod);
        informer.addListener(change -> {
            if (change instanceof InformerEvent.Deleted) {
                informer.expectDeletion(pod.key(), pod.uid());
                waits.add(hasPendingWrites());
            }
        });

        informer.remove(pod);
        informer.expectDeletion(pod.key(), pod.uid());
        waits.add(hasPendingWrites());

        assertThat(waits).containsExactly(true, false);
    }

    @Test
    void aWriteThatARestoreHasLostIsNotAwaited() {
        informer.pending().listed(1, 10);
        informer.pending().written(500);
        informer.pending().requestList();
        long request = informer.pending().openListRequest().orElseThrow();

        informer.pending().listed(request, 20);

        assertThat(hasPendingWrites()).isFalse();
    }

    /// An interrupted thread notices the interrupt only if it has to wait.
    private boolean hasPendingWrites() {
        Thread.currentThread().interrupt();
        try {
            informer.pending().await();
            return false;
        } catch (InterruptedException waiting) {
            return true;
        } finally {
            var _ = Thread.interrupted();
        }
    }

    private void replace(List<KubeObject> pods) {
        informer.replace(new ApiTransport.Listing(pods, List.of(), 0));
    }

    private List<String> selected(String selector) {
        return informer.select("default", LabelSelector.parse(selector)).stream()
                .map(KubeObject::name)
                .toList();
    }

    private static KubeObject pod(String name, String uid, int version) {
        ObjectNode pod = ApiKind.POD.newObject("default", name);
        pod.withObjectProperty("metadata")
                .put("uid", uid)
                .put("resourceVersion", Integer.toString(version))
                .putObject("labels")
                .put("version", Integer.toString(version));
        return new KubeObject(ApiKind.POD, pod);
    }
}
