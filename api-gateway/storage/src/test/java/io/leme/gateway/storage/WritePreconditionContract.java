package io.leme.gateway.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.WriteGuard;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What every object store does when its writes have a precondition or guards.
public abstract class WritePreconditionContract {
    /// One of the objects is the definition of the others.
    protected static final String DEFINITION_KEY = "/registry/configmaps/default/definition";

    private static final NamespacedName DEFINITION = new NamespacedName("default", "definition");
    private static final NamespacedName NEW = new NamespacedName("default", "new");

    /// The store under test, empty at the beginning of each test.
    protected abstract ObjectStore store();

    @Test
    void anObjectIsCreatedWhileTheDefinitionHasTheKnownVersion() {
        Known known = new Known(store().create(DEFINITION, object("definition", "v1")), false);

        store().withPrecondition(known).create(NEW, object("new", ""));

        assertThat(store().get(NEW, new ReadVersion.MostRecent())).isPresent();
        assertThat(known.seen()).isEmpty();
    }

    @Test
    void aCreateAfterAChangeIsDecidedByTheNewestDefinition() {
        Known known = new Known(store().create(DEFINITION, object("definition", "v1")), false);
        change("v2");

        ApiObject created = store().withPrecondition(known).create(NEW, object("new", ""));

        assertThat(known.seen()).containsExactly("new v2");
        assertThat(store().get(NEW, new ReadVersion.MostRecent()).orElseThrow().resourceVersion())
                .isEqualTo(created.resourceVersion());
    }

    @Test
    void aRefusedCreateStoresNothingWhicheverWayItComes() {
        Known known = new Known(store().create(DEFINITION, object("definition", "v1")), true);
        change("v2");
        ObjectStore guarded = store().withPrecondition(known);

        assertThatThrownBy(() -> guarded.create(NEW, object("new", "")))
                .isInstanceOf(ApiException.class);
        deleteFrom(store(), DEFINITION);
        assertThatThrownBy(() ->
                        guarded.guaranteedUpdate(
                                NEW, _ -> new ObjectUpdate.Decision.Write(object("new", ""))))
                .isInstanceOf(ApiException.class);

        assertThat(store().get(NEW, new ReadVersion.MostRecent())).isEmpty();
        assertThat(known.seen()).startsWith("new v2").endsWith("new without definition");
    }

    @Test
    void anUpdateAsksForTheDefinitionOnlyAfterAChangeOrIfItWritesNothing() {
        Known known = new Known(store().create(DEFINITION, object("definition", "v1")), true);
        store().create(NEW, object("new", ""));
        ObjectStore guarded = store().withPrecondition(known);
        ObjectUpdate first = _ -> new ObjectUpdate.Decision.Write(object("new", "first"));
        ObjectUpdate second = _ -> new ObjectUpdate.Decision.Write(object("new", "second"));

        assertThat(guarded.guaranteedUpdate(NEW, first).effect())
                .isEqualTo(UpdateOutcome.Effect.UPDATED);
        assertThatThrownBy(() -> guarded.guaranteedUpdate(NEW, first)).hasMessage("outdated");
        change("v2");
        assertThatThrownBy(() -> guarded.guaranteedUpdate(NEW, second)).hasMessage("outdated");

        assertThatThrownBy(() -> guarded.create(NEW, object("new", "")))
                .hasMessage("configmaps \"new\" already exists");
        assertThat(store().get(NEW, new ReadVersion.MostRecent()).orElseThrow().meta().labels())
                .containsEntry("version", "first");
    }

    @Test
    void aCreateNeedsAllItsGuards() {
        long version = store().create(DEFINITION, object("definition", "v1")).resourceVersion();
        Known known = new Known(version, true, new ArrayList<>());
        String key = store().key(DEFINITION);

        for (ObjectStore store : List.of(store(), store().withPrecondition(known))) {
            for (WriteGuard failing :
                    List.of(
                            WriteGuard.unchanged(key, 0),
                            WriteGuard.notWrittenAfter(key, version - 1))) {
                assertThatThrownBy(() -> store.create(NEW, object("new", ""), List.of(failing)))
                        .hasMessageContaining("what was reserved for the object has been released");
            }
        }

        store().create(
                        NEW,
                        object("new", ""),
                        List.of(
                                WriteGuard.unchanged(key, version),
                                WriteGuard.notWrittenAfter(key, version),
                                WriteGuard.notWrittenAfter(key + "-absent", 1)));
    }

    @Test
    void anUpdateWhoseGuardFailsDecidesAgain() {
        store().create(DEFINITION, object("definition", "v1"));
        store().create(NEW, object("new", "kept"));
        List<WriteGuard> failing = List.of(WriteGuard.unchanged(store().key(DEFINITION), 0));
        Iterator<ObjectUpdate.Decision> decisions =
                List.<ObjectUpdate.Decision>of(
                                new ObjectUpdate.Decision.Write(object("new", "changed"), failing),
                                new ObjectUpdate.Decision.Delete(object("new", "kept"), failing),
                                new ObjectUpdate.Decision.Keep())
                        .iterator();

        UpdateOutcome outcome = store().guaranteedUpdate(NEW, _ -> decisions.next());

        assertThat(outcome.effect()).isEqualTo(UpdateOutcome.Effect.UNCHANGED);
        assertThat(outcome.object().meta().labels()).containsEntry("version", "kept");
    }

    private void change(String label) {
        store().guaranteedUpdate(
                        DEFINITION,
                        _ -> new ObjectUpdate.Decision.Write(object("definition", label)));
    }

    private static ObjectNode object(String name, String label) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        object.put("kind", "ConfigMap").put("apiVersion", "v1");
        object.putObject("metadata")
                .put("name", name)
                .put("namespace", "default")
                .putObject("labels")
                .put("version", label);
        return object;
    }

    /// Keeps what it was asked about.
    private record Known(long resourceVersion, boolean refuses, List<String> seen)
            implements WritePrecondition {
        Known(ApiObject definition, boolean refuses) {
            this(definition.resourceVersion(), refuses, new ArrayList<>());
        }

        @Override
        public long confirm() {
            if (refuses) {
                throw ApiErrors.serviceUnavailable("outdated");
            }
            return resourceVersion;
        }

        @Override
        public void check(NamespacedName name, Optional<ObjectNode> definition) {
            seen.add(
                    name.name()
                            + " "
                            + definition
                                    .map(newest -> ObjectMeta.of(newest).labels().get("version"))
                                    .orElse("without definition"));
            if (refuses) {
                throw ApiErrors.forbidden(new GroupResource("", "configmaps"), name.name(), "no");
            }
        }
    }

    /// Deletes an object as the registry does, and returns its last state.
    public static ApiObject deleteFrom(ObjectStore store, NamespacedName name) {
        return store.guaranteedUpdate(
                        name,
                        current -> new ObjectUpdate.Decision.Delete(current.orElseThrow().copy()))
                .object();
    }
}
