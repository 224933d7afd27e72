package io.leme.gateway.kind.custom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.kind.network.ServiceNetwork;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.VersionConversion;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.generic.StoredResource;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.StoredType;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.syntax.SingleQuotedJson;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.FieldValidation;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Applies and patches skip the parts of an object that they are known to leave as they are. A
/// server that parses everything, and so skips nothing, has to give the same answers byte for byte.
class WriteShortcutsTest {
    private static final int STEPS = Integer.getInteger("leme.shortcuts.steps", 100);
    private static final String TEXT = "t".repeat(64);
    private static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();
    private static final NamespacedName NAME = new NamespacedName("default", "a");
    private static final List<String> MANAGERS = List.of("one", "one", "one", "two");

    private static final String KEYED =
            "'x-kubernetes-list-type':'map','x-kubernetes-list-map-keys':['name']";
    private static final List<String> ITEM_FIELDS =
            List.of(
                    "'size':{'type':'integer'},'note':{'type':'string','nullable':true}",
                    "'size':{'type':'integer','default':5},'note':{'type':'string','default':'n'}",
                    "'size':{'type':'integer','maximum':50}",
                    "'note':{'type':'string'},'size':{'type':'integer','x-kubernetes-validations':"
                            + "[{'rule':'self != 3'},{'rule':'oldSelf.orValue(0) <= self',"
                            + "'optionalOldSelf':true}]}");

    private final Server skipping = new Server(true);
    private final Server parsing = new Server(false);
    private final Map<String, ObjectNode> applied = new HashMap<>();
    private final RandomEdits edits =
            new RandomEdits(new Random(Long.getLong("leme.shortcuts.seed", 1)));
    private int accepted;

    @Test
    @Tag("slow")
    void customObjectsWhoseSchemaChanges() {
        String member = "{'name':'n#','value':'" + "v".repeat(40) + "','size':1#}";
        ObjectNode boat =
                tree(
                        """
                        {'apiVersion':'a.b/v1','kind':'Boat','metadata':{'name':'a'},
                         'spec':{'oars':2,'crew':[%1$s],'log':[%1$s],'tags':[%2$s],'holds':{%3$s},
                          'free':{'a':{%3$s},'b':{}}},
                         'status':{'oars':1,'crew':[%1$s]}}
                        """
                                .formatted(
                                        many(member),
                                        many("'#" + TEXT + "'"),
                                        many("'h#':" + member)));
        for (int step = 0; step < STEPS; step++) {
            if (step % 20 == 0) {
                ObjectNode definition =
                        definition(
                                ITEM_FIELDS.get(step / 20 % ITEM_FIELDS.size()),
                                edits.any(List.of(KEYED, KEYED, "'maxItems':12")));
                skipping.define(definition);
                parsing.define(definition);
            }
            write(boat);
        }
        assertThat(accepted).isBetween(STEPS / 5, STEPS - 5);
    }

    private static ObjectNode definition(String itemFields, String listType) {
        String item =
                """
                {'type':'object','properties':{
                 'name':{'type':'string'},'value':{'type':'string'},%s}}
                """
                        .formatted(itemFields);
        return tree(
                """
                {'spec':{'group':'a.b','names':{'plural':'boats','kind':'Boat'},'versions':[{
                 'name':'v1','storage':true,'subresources':{'status':{}},
                 'schema':{'openAPIV3Schema':{'type':'object','properties':{
                  'spec':{'type':'object','x-kubernetes-validations':[{'rule':'self.oars < 90'}],
                   'properties':{'oars':{'type':'integer'},
                    'crew':{'type':'array',%2$s,'items':%1$s},
                    'log':{'type':'array','items':%1$s},
                    'tags':{'type':'array','x-kubernetes-list-type':'set',
                     'items':{'type':'string'}},
                    'holds':{'type':'object','additionalProperties':%1$s},
                    'free':{'type':'object','x-kubernetes-preserve-unknown-fields':true}}},
                  'status':{'type':'object','properties':{'oars':{'type':'integer'},
                    'crew':{'type':'array',%2$s,'items':%1$s}}}}}}}]}}
                """
                        .formatted(item, listType));
    }

    @Test
    @Tag("slow")
    void pods() {
        skipping.servePods();
        parsing.servePods();
        ObjectNode pod =
                tree(
                        """
                        {'apiVersion':'v1','kind':'Pod','metadata':{'name':'a','annotations':{%s}},
                         'spec':{'containers':[{'name':'a','image':'i','env':[%s],'stdin':false,
                          'ports':[{'containerPort':80}],'resources':{'limits':{'cpu':'0.5'}}}]},
                         'status':{'message':'m','conditions':[%s]}}
                        """
                                .formatted(
                                        many("'a#':'" + TEXT + "'"),
                                        many("{'name':'V#','value':'" + TEXT + "'}"),
                                        many(
                                                "{'type':'c#','status':'True','message':'"
                                                        + TEXT
                                                        + "'}")));
        for (int step = 0; step < STEPS; step++) {
            write(pod);
        }
        assertThat(accepted).isBetween(STEPS / 5, STEPS - 5);
    }

    /// A manager sends its last accepted configuration again, mostly with a change.
    private void write(ObjectNode first) {
        Random random = edits.random();
        String manager = edits.any(MANAGERS);
        String subresource = accepted > 0 && random.nextInt(3) == 0 ? "status" : "";
        ObjectNode body = applied.getOrDefault(manager + subresource, first).deepCopy();
        if (accepted > 0 && random.nextInt(5) > 0) {
            edits.edit(body.path(subresource.isEmpty() ? "spec" : subresource));
        }
        boolean applies = accepted == 0 || random.nextInt(4) > 0;
        var options =
                new WriteOptions(
                        false, manager, FieldValidation.WARN, applies && random.nextInt(4) > 0);

        String expected = parsing.write(body, subresource, applies, options);
        assertThat(skipping.write(body, subresource, applies, options))
                .as("%s", body)
                .isEqualTo(expected);
        if (expected.startsWith("{")) {
            accepted++;
            applied.put(manager + subresource, body);
        } else if (random.nextInt(3) == 0) {
            applied.remove(manager + subresource);
        }
    }

    private static final class Server {
        private final boolean skips;
        private final KindSchemas schemas = new KindSchemas(SCHEMAS);
        private final HeapKeySpace keys = new HeapKeySpace();
        private final ResourceDependencies dependencies;
        private Instant now = EngineFixture.NOW;
        private Resource resource;

        Server(boolean skips) {
            this.skips = skips;
            this.dependencies =
                    new ResourceDependencies(
                            schemas, new AdmissionChain(List.of()), () -> now, new Random(7));
        }

        void servePods() {
            ResourceCatalog catalog =
                    BuiltInKinds.serve(dependencies, this::open, ServiceNetwork.STANDARD, Map.of())
                            .catalog();
            new SystemObjectsBootstrap(catalog).run();
            this.resource = catalog.find(new GroupVersionResource("", "v1", "pods")).orElseThrow();
        }

        private ObjectStore open(StoredType type) {
            return new ConvertingStore(
                    new KeyObjectStore(keys, type, System::nanoTime), new Reading(skips));
        }

        void define(ObjectNode definition) {
            var version = CustomResourceDefinitionVersion.stored(definition);
            ObjectSchema metadata =
                    schemas.find(new GroupVersionKind("meta.k8s.io", "v1", "ObjectMeta"))
                            .orElseThrow();
            schemas.putCustom(Map.of(version.kind(), version.schema(metadata)));
            var strategy = new CustomResourceStrategy(version, schemas.settled(), () -> 0);
            var stores = new CustomResourceStores(this::open);
            stores.add("any");
            resource = new StoredResource(strategy, stores.of("any", strategy), dependencies);
        }

        /// The written object or the error, and the warnings.
        String write(ObjectNode body, String subresource, boolean applies, WriteOptions options) {
            now = now.plusSeconds(1);
            List<String> warnings = new ArrayList<>();
            var context = new RequestContext(User.GATEWAY, warnings::add);
            GroupVersionKind kind = resource.definition().kind();
            try {
                Resource.Written written =
                        applies
                                ? resource.apply(
                                        context,
                                        NAME,
                                        subresource,
                                        configuration(body, kind),
                                        options)
                                : resource.patch(
                                        context,
                                        NAME,
                                        subresource,
                                        new PatchReader(schemas)
                                                .read(
                                                        PatchType.MERGE_PATCH,
                                                        JsonText.compact(body),
                                                        kind),
                                        options);
                return new String(written.object().json(), UTF_8) + warnings;
            } catch (ApiException refused) {
                return refused.status().toString() + warnings;
            }
        }

        /// With a space before it, the body is read as YAML, into a parsed tree.
        private ObjectNode configuration(ObjectNode body, GroupVersionKind kind) {
            byte[] text = ((skips ? "" : " ") + body).getBytes(UTF_8);
            return new ObjectDecoder(schemas)
                    .decodeConfiguration(text, kind, FieldValidation.WARN)
                    .object();
        }
    }

    /// Hands out stored objects as text, or as parsed trees.
    private record Reading(boolean asText) implements VersionConversion {
        @Override
        public ApiObject toServed(ApiObject stored) {
            return asText
                    ? stored.textOnly()
                    : ApiObject.own(parse(stored.json()), stored.resourceVersion());
        }
    }

    /// Enough items for a part that is remembered, with their numbers in the place of `#`.
    private static String many(String item) {
        return IntStream.range(0, 12)
                .mapToObj(i -> item.replace("#", Integer.toString(i)))
                .collect(Collectors.joining(","));
    }

    private static ObjectNode tree(String json) {
        return parse(SingleQuotedJson.bytes(json));
    }

    private static ObjectNode parse(byte[] json) {
        try {
            return JsonText.parseStored(json);
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }
}
