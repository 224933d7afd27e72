package io.leme.controllers.informer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.controllers.ClusterFixture;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.ApiTransport;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class UnreadableObjectTest extends ClusterFixture {
    private static final ApiKind KIND = ApiKind.CONFIG_MAP;

    private final List<String> changes = new CopyOnWriteArrayList<>();

    @Test
    void onlyTheReadsThatMayIncludeItFail() {
        KubeObject owner = create(KIND, "metadata: {name: web}");
        KubeObject other = create(KIND, "metadata: {name: db}");
        create(KIND, "metadata: {name: web-1}");
        Runnable repair = damage(KIND, "web-1");
        Informer informer = follow();
        List<Supplier<?>> affected =
                List.of(
                        () -> informer.get("default", "web-1"),
                        informer::all,
                        () -> informer.in("default"),
                        () -> informer.select("default", LabelSelector.EVERYTHING),
                        () -> informer.indexed(ObjectIndex.LABEL, "any"),
                        () -> informer.controlledBy(owner),
                        () -> list(KIND),
                        () -> admin.list(KIND, "default", LabelSelector.parse("a=b")));
        List<Supplier<?>> unaffected =
                List.of(
                        () -> informer.get("default", "web"),
                        () -> informer.in("kube-system"),
                        () -> informer.controlledBy(other),
                        () -> Informer.ignoringUnreadable(informer::all));

        assertThat(affected).allMatch(UnreadableObjectTest::failsInSync);
        assertThat(unaffected).noneMatch(UnreadableObjectTest::failsInSync);
        repair.run();
        assertThat(affected).noneMatch(UnreadableObjectTest::failsInSync);
    }

    @Test
    void neitherTheWatchNorANewListReportsItAsDeleted() {
        create(KIND, "metadata: {name: a}");
        Informer informer = follow();
        Runnable repair = damage(KIND, "a");
        assertThat(failsInSync(() -> informer.get("default", "a"))).isTrue();
        repair.run();

        assertThat(changes).containsExactly("Added", "Updated");
    }

    @Test
    void aWatchNamesIt() {
        KubeObject object = create(KIND, "metadata: {name: a}");
        damage(KIND, "a").run();
        var untilRepaired =
                new ApiTransport.WatchListener() {
                    @Override
                    public void unreadable(NamespacedName name, long version) {
                        changes.add(name.name());
                    }

                    @Override
                    public void put(KubeObject repaired) {
                        throw new IllegalStateException("repaired");
                    }

                    @Override
                    public void remove(KubeObject gone) {
                        changes.add("Deleted");
                    }

                    @Override
                    public void bookmark(long version) {}
                };
        ApiTransport transport =
                shared.transports()
                        .open(User.authenticated("admin", "", List.of(User.MASTERS)), "");

        assertThatThrownBy(() -> transport.watch(KIND, object.resourceVersion(), untilRepaired))
                .hasMessage("repaired");
        assertThat(changes).containsExactly("a");
    }

    private Informer follow() {
        return run(context ->
                        context.listen(
                                context.informer(KIND),
                                change -> changes.add(change.getClass().getSimpleName())))
                .informer(KIND);
    }

    private static boolean failsInSync(Supplier<?> read) {
        try {
            Informer.failingOnUnreadable(() -> assertThat(read.get()).isNotNull());
            return false;
        } catch (ApiException failure) {
            failure.throwUnless(StatusReason.STORAGE_READ_ERROR);
            return true;
        }
    }
}
