package io.leme.gateway.server;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.PrivilegedGroupAuthorizer;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import io.leme.gateway.config.ReleaseSettings;
import io.leme.gateway.controller.QuotaFences;
import io.leme.gateway.controller.ResourceQuotaController;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.registry.CatalogTypes;
import io.leme.gateway.registry.RequestContext;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.ResourceInformer;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.webhook.NoServices;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.patch.PatchType;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.meta.BundledText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.option.ApiDeleteOptions;
import io.leme.machinery.meta.option.WriteOptions;
import io.leme.machinery.meta.status.ApiException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The whole chain of admission plugins answers as that of kube-apiserver.
class AdmissionWiringTest extends EngineFixture {
    private static final Map<String, User> REQUESTERS =
            Map.of(
                    "admin",
                    new User("admin", "", List.of(User.MASTERS)),
                    "alice",
                    new User("alice", "", List.of("devs")),
                    "n1",
                    new User("system:node:n1", "", List.of("system:nodes")));

    /// What alice may do besides her requests, as VERB RESOURCE/NAME.
    private static final Set<String> ALLOWED =
            Set.of(
                    "approve signers/a.b/c",
                    "approve signers/x.y/*",
                    "sign signers/a.b/c",
                    "sign signers/x.y/*",
                    "delete secrets/a",
                    "update configmaps/finalizers/own");

    private final AtomicReference<ResourceCatalog> current = new AtomicReference<>(catalog);
    private final CatalogLookup lookup = new CatalogLookup(current::get);
    private final ResourceQuotaController quotas =
            new ResourceQuotaController(
                    current::get,
                    new QuotaFences(
                            type -> new KeyObjectStore(new HeapKeySpace(), type, System::nanoTime)),
                    InstantSource.fixed(NOW),
                    () -> 0);
    private final AdmissionRules rules =
            new AdmissionRules(
                    inputs(Set.of(), PrivilegedGroupAuthorizer.ALWAYS_ALLOW),
                    new CatalogTypes(current::get, new KindSchemas(schemas)),
                    new NoServices());
    private String nodeUid = "";

    @AfterEach
    void close() {
        quotas.close();
        rules.close();
    }

    @Test
    void theAnswersAreThoseOfKubernetes() {
        install(
                EnumSet.complementOf(
                        EnumSet.of(
                                BuiltInPlugin.ALWAYS_DENY,
                                BuiltInPlugin.EVENT_RATE_LIMIT,
                                BuiltInPlugin.IMAGE_POLICY,
                                BuiltInPlugin.NAMESPACE_AUTO_PROVISION,
                                BuiltInPlugin.SERVICE_ACCOUNT)));
        String text = BundledText.read(getClass(), "admission.txt");
        List<String> differences = new ArrayList<>();
        Iterator<String> lines = text.lines().dropWhile(line -> !line.startsWith("#")).iterator();
        int requests = 0;
        while (lines.hasNext()) {
            String line = lines.next();
            if (line.startsWith("> ")) {
                requests++;
                String expected = lines.next().substring(2);
                String answer = answer(line.substring(2).split(" ", 4), expected);
                if (!answer.equals(expected)) {
                    differences.add(
                            "%s%n  expected %s%n  but got  %s".formatted(line, expected, answer));
                }
            }
        }

        assertThat(requests).isGreaterThan(150);
        assertThat(differences).isEmpty();
    }

    @Test
    void aMissingNamespaceIsCreatedOnlyIfThatIsSwitchedOn() {
        install(EnumSet.of(BuiltInPlugin.PRIORITY));
        assertRefused(404, "namespaces \"new\" not found", () -> createConfigMap("new", "a"));

        install(EnumSet.of(BuiltInPlugin.NAMESPACE_AUTO_PROVISION));
        createConfigMap("new", "a");
        createConfigMap("new", "b");

        assertThat(lookup.find(namespaces.definition().resource(), name("", "new"))).isPresent();
    }

    @Test
    void alwaysDenyLeavesTheGatewayAlone() {
        install(EnumSet.of(BuiltInPlugin.ALWAYS_DENY));

        assertRefused(
                403,
                "configmaps \"c\" is forbidden: admission control is denying all modifications",
                () -> createConfigMap("default", "c"));
        current.get()
                .find(configMaps.definition().resource())
                .orElseThrow()
                .create(
                        RequestContext.GATEWAY,
                        "default",
                        tree("{'metadata':{'name':'c'}}"),
                        WriteOptions.DEFAULT);
    }

    @Test
    void aPolicyMayRefuseAConnection() {
        AdmissionChain chain = install(BuiltInPlugin.STANDARD);
        createRule(
                "validatingadmissionpolicies",
                "'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],"
                        + "'operations':['CONNECT'],'resources':['pods/exec']}]},"
                        + "'validations':[{'expression':'!object.tty','message':'no terminal'}]");
        createRule(
                "validatingadmissionpolicybindings",
                "'policyName':'p','validationActions':['Deny']");
        rules.follow(current.get());

        chain.connect(exec(false));
        assertEventually(() ->
                assertThatThrownBy(() -> chain.connect(exec(true)))
                        .hasMessageEndingWith("no terminal"));
    }

    @Test
    void aMirrorPodDoesNotEvadeThePluginServiceAccount() {
        AdmissionChain chain = install(EnumSet.of(BuiltInPlugin.SERVICE_ACCOUNT));
        ObjectNode pod =
                tree(
                        "{'apiVersion':'v1','kind':'Pod','metadata':{'name':'m','annotations':"
                                + "{'kubernetes.io/config.mirror':''}},"
                                + "'spec':{'serviceAccountName':'a'}}");

        assertThatThrownBy(() -> chain.mutate(creation("pods", "default", pod)))
                .hasMessageEndingWith("a mirror pod may not reference service accounts");
    }

    @Test
    void aPolicyCannotChooseTheRequesterOfASigningRequest() {
        AdmissionChain chain = install(BuiltInPlugin.STANDARD);
        createRule(
                "mutatingadmissionpolicies",
                """
                'matchConstraints':{'resourceRules':[{'apiGroups':['*'],'apiVersions':['v1'],
                'operations':['CREATE'],'resources':['certificatesigningrequests']}]},
                'reinvocationPolicy':'Never','mutations':[{'patchType':'JSONPatch','jsonPatch':
                {'expression':'[JSONPatch{op:\\"add\\",path:\\"/spec\\",\
                value:{\\"username\\":\\"root\\",\\"signerName\\":\\"a.b/patched\\"}}]'}}]
                """);
        createRule("mutatingadmissionpolicybindings", "'policyName':'p'");
        List<ResourceInformer> informers = rules.follow(current.get());
        assertEventually(() -> assertThat(informers).allMatch(ResourceInformer::isSynced));
        ObjectNode request =
                tree(
                        "{'apiVersion':'certificates.k8s.io/v1','kind':'CertificateSigningRequest',"
                                + "'metadata':{'name':'r'},'spec':{}}");

        chain.mutate(creation("certificatesigningrequests", "", request));

        assertThat(request.at("/spec/signerName").asText()).isEqualTo("a.b/patched");
        assertThat(request.at("/spec/username").asText()).isEqualTo("alice");
    }

    private static AdmissionRequest creation(String plural, String namespace, ObjectNode object) {
        GroupVersionKind kind = GroupVersionKind.of(object);
        return new AdmissionRequest(
                AdmissionRequest.Operation.CREATE,
                new GroupVersionResource(kind.group(), kind.version(), plural),
                kind,
                namespace,
                object.at("/metadata/name").asText(),
                "",
                object,
                null,
                REQUESTERS.get("alice"),
                false,
                _ -> {},
                JsonNodeFactory.instance::objectNode);
    }

    private void createRule(String plural, String spec) {
        current.get()
                .find(new GroupVersionResource("admissionregistration.k8s.io", "v1", plural))
                .orElseThrow()
                .create(
                        context("admin"),
                        "",
                        tree("{'metadata':{'name':'p'},'spec':{" + spec + "}}"),
                        WriteOptions.DEFAULT);
    }

    private AdmissionRequest exec(boolean tty) {
        return new AdmissionRequest(
                AdmissionRequest.Operation.CONNECT,
                new GroupVersionResource("", "v1", "pods"),
                new GroupVersionKind("", "v1", "PodExecOptions"),
                "default",
                "web",
                "exec",
                tree("{'apiVersion':'v1','kind':'PodExecOptions'}").put("tty", tty),
                null,
                REQUESTERS.get("alice"),
                false,
                _ -> {},
                JsonNodeFactory.instance::objectNode);
    }

    private void createConfigMap(String namespace, String name) {
        current.get()
                .find(configMaps.definition().resource())
                .orElseThrow()
                .create(
                        context("admin"),
                        namespace,
                        tree("{'metadata':{'name':'" + name + "'}}"),
                        WriteOptions.DEFAULT);
    }

    private AdmissionWiring.Inputs inputs(Set<BuiltInPlugin> plugins, Authorizer authorizer) {
        return new AdmissionWiring.Inputs(
                new AdmissionSettings(plugins, true),
                ReleaseSettings.STANDARD,
                lookup,
                authorizer,
                new RequestMetrics(() -> 0),
                new Random(7),
                () -> 0);
    }

    private AdmissionChain install(Set<BuiltInPlugin> plugins) {
        AdmissionWiring.Chains chains =
                new AdmissionWiring(inputs(plugins, new FixedPermissions())).chains(rules, quotas);
        chains.gate().openWhen(() -> true);
        AdmissionChain chain = chains.writes();
        current.set(
                BuiltInKinds.catalog(
                        new ResourceDependencies(
                                new KindSchemas(schemas),
                                chain,
                                InstantSource.fixed(NOW),
                                new Random(7)),
                        stores));
        return chain;
    }

    private static final class FixedPermissions implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            boolean allowed =
                    user.groups().contains(User.MASTERS)
                            || (action instanceof Action.OnResource on
                                    && ALLOWED.contains(describe(on)));
            return allowed ? new Decision.Allowed("") : new Decision.NoOpinion("");
        }

        private static String describe(Action.OnResource on) {
            String subresource = on.subresource().isEmpty() ? "" : "/" + on.subresource();
            return on.verb() + " " + on.resource() + subresource + "/" + on.name();
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }

    private static RequestContext context(String user) {
        return new RequestContext(REQUESTERS.get(user), _ -> {});
    }

    /// Sends a request, and describes the answer as the file does.
    ///
    /// @param request user, verb, path and body
    private String answer(String[] request, String expected) {
        try {
            String body = request.length > 3 ? request[3] : "{}";
            JsonNode object =
                    send(
                            context(request[0]),
                            request[1],
                            request[2],
                            body.replace("NODE-UID", nodeUid));
            String code = request[1].equals("POST") ? "201" : "200";
            return expected.startsWith(code) ? describe(object, expected) : code;
        } catch (ApiException refused) {
            String text = refused.status().code() + " " + refused.status().message();
            return (nodeUid.isEmpty() ? text : text.replace(nodeUid, "NODE-UID"))
                    .replace("\n", "\\n");
        }
    }

    /// The same fields as in the expected answer; if they have the same values, in the same words.
    private static String describe(JsonNode object, String expected) {
        String[] parts = expected.split(" (?=/[a-z]+/[a-zA-Z]+=)");
        for (int i = 1; i < parts.length; i++) {
            int end = parts[i].indexOf('=');
            JsonNode value = object.at(parts[i].substring(0, end));
            JsonNode wanted = json("{\"v\":" + parts[i].substring(end + 1) + "}").path("v");
            if (!value.equals(wanted) && !(value.isMissingNode() && wanted.isNull())) {
                parts[i] = parts[i].substring(0, end + 1) + value;
            }
        }
        return String.join(" ", parts);
    }

    private JsonNode send(RequestContext context, String verb, String path, String body) {
        boolean dryRun = path.endsWith("?dryRun=All");
        WriteOptions options = dryRun ? DRY_RUN : WriteOptions.DEFAULT;
        RequestedObject requested = RequestedObject.of(path.replace("?dryRun=All", ""));
        Resource resource = current.get().find(requested.resource()).orElseThrow();
        NamespacedName name = requested.name();
        String subresource = requested.subresource();
        return switch (verb) {
            case "GET" -> resource.get(name, "").tree();
            case "POST" ->
                    subresource.isEmpty()
                            ? create(context, resource, name.namespace(), body, options)
                            : resource.act(context, name, subresource, json(body), options);
            case "DELETE" -> {
                resource.delete(context, name, ApiDeleteOptions.DEFAULT);
                yield json("{}");
            }
            default ->
                    resource.patch(
                                    context,
                                    name,
                                    subresource,
                                    new PatchReader(schemas)
                                            .read(
                                                    verb.equals("PATCH")
                                                            ? PatchType.MERGE_PATCH
                                                            : PatchType.STRATEGIC_MERGE_PATCH,
                                                    body.getBytes(StandardCharsets.UTF_8),
                                                    resource.definition().kind()),
                                    options)
                            .object()
                            .tree();
        };
    }

    private JsonNode create(
            RequestContext context,
            Resource resource,
            String namespace,
            String body,
            WriteOptions options) {
        ObjectNode made = resource.create(context, namespace, json(body), options).tree();
        if (resource.definition().kind().kind().equals("Node") && !options.dryRun()) {
            nodeUid = made.at("/metadata/uid").asText();
        }
        return made;
    }

    private static ObjectNode json(String text) {
        try {
            return (ObjectNode) new ObjectMapper().readTree(text);
        } catch (IOException broken) {
            throw new AssertionError(broken);
        }
    }

    /// The parts of a path.
    private record RequestedObject(
            GroupVersionResource resource, NamespacedName name, String subresource) {
        static RequestedObject of(String path) {
            List<String> parts = new ArrayList<>(List.of(path.substring(1).split("/")));
            String group = parts.removeFirst().equals("api") ? "" : parts.removeFirst();
            String version = parts.removeFirst();
            String namespace = "";
            if (parts.getFirst().equals("namespaces") && parts.size() > 2) {
                parts.removeFirst();
                namespace = parts.removeFirst();
            }
            return new RequestedObject(
                    new GroupVersionResource(group, version, parts.getFirst()),
                    new NamespacedName(namespace, parts.size() > 1 ? parts.get(1) : "new"),
                    parts.size() > 2 ? parts.get(2) : "");
        }
    }
}
