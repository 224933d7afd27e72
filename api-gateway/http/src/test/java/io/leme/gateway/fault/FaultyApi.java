package io.leme.gateway.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.cache.CachedObjectStores;
import io.leme.gateway.cache.PatientCaches;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.flow.InFlightLimits;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.http.resource.ResourceHandler;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.registry.memory.MemoryResource;
import io.leme.gateway.storage.ObjectStores;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.codec.schema.SharedSchemas;
import io.leme.machinery.memory.MemoryBudget;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The handler chain with fault rules, on a store on the heap that caches config maps, shared by
/// the tests of this package. Each instance has a namespace and a user of its own.
///
/// Everybody may do everything, except with secrets. One reading and one writing request have a
/// seat at a time.
final class FaultyApi implements AutoCloseable {
    static final String RULES = "/apis/simulation.leme.io/v1alpha1/faultrules";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AtomicInteger INSTANCES = new AtomicInteger();
    private static final Handler CHAIN = chain();

    final String user = "tenant-" + INSTANCES.incrementAndGet();
    final String maps = "/api/v1/namespaces/" + user + "/configmaps";

    record Answer(Reply reply, JsonNode body) {
        int code() {
            return reply.code();
        }

        String text(String pointer) {
            return body.at(pointer).asText();
        }

        String version() {
            return text("/metadata/resourceVersion");
        }
    }

    FaultyApi() {
        var _ = admin("POST", "/api/v1/namespaces", named(user));
    }

    static String named(String name) {
        return "{'metadata': {'name': '%s'}}".formatted(name);
    }

    /// Creates a rule for the user.
    ///
    /// @param fields of the `spec`, beside `match`
    /// @param match further fields of `spec.match`
    /// @return its path
    @CanIgnoreReturnValue
    String rule(String fields, String... match) {
        String more = Stream.of(match).map(each -> ", " + each).collect(Collectors.joining());
        String spec = "{%s, 'match': {'users': ['%s']%s}}".formatted(fields, user, more);
        String rule = "{'metadata': {'generateName': 'r-'}, 'spec': " + spec + "}";
        return RULES + "/" + admin("POST", RULES, rule).text("/metadata/name");
    }

    List<String> faults(String rule) {
        return admin("GET", rule, "")
                .body()
                .at("/status/faults")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    /// Sets `data.v` of a config map, which is created if it is absent.
    @CanIgnoreReturnValue
    Answer put(String name, String value) {
        String map = "{'metadata': {'name': '%s'}, 'data': {'v': '%s'}}".formatted(name, value);
        return send("admin", "GET", maps + "/" + name, "").code() == 404
                ? admin("POST", maps, map)
                : admin("PUT", maps + "/" + name, map);
    }

    /// Fails unless the request succeeds.
    @CanIgnoreReturnValue
    Answer admin(String method, String target, String body) {
        Answer answer = send("admin", method, target, body);
        assertThat(answer.code()).as("%s", answer.body()).isLessThan(300);
        return answer;
    }

    Answer asUser(String method, String target, String body) {
        return send(user, method, target, body);
    }

    /// @param body JSON with single quotes; a patch is a merge patch or a JSON patch
    static Answer send(String user, String method, String target, String body) {
        String patch = body.startsWith("[") ? "json-patch+json" : "merge-patch+json";
        Map<String, String> headers =
                Map.of("content-type", "application/" + (method.equals("PATCH") ? patch : "json"));
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        var request = new TestRequest(method, target).headers(headers).token(user).body(json);
        Reply reply = CHAIN.handle(request.exchange());
        return new Answer(
                reply,
                parse(
                        reply instanceof Reply.Full full
                                ? new String(full.body(), StandardCharsets.UTF_8)
                                : "{}"));
    }

    static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }

    @Override
    public void close() {
        admin("DELETE", RULES, "");
    }

    private static Handler chain() {
        ProtobufSchemas builtIn = SharedSchemas.BUILT_IN;
        var schemas = new KindSchemas(builtIn);
        var keys = new HeapKeySpace();
        var caches =
                new CachedObjectStores(
                        type -> new KeyObjectStore(keys, type, System::nanoTime),
                        PatientCaches.SETTINGS,
                        new MemoryBudget(1L << 30, System::nanoTime),
                        System::nanoTime);
        InstantSource clock = InstantSource.system();
        var random = new Random(7);
        var dependencies =
                new ResourceDependencies(schemas, new AdmissionChain(List.of()), clock, random);
        ObjectStores stores =
                type ->
                        type.resource().resource().equals("configmaps")
                                ? caches.open(type)
                                : new KeyObjectStore(keys, type, System::nanoTime);
        var rules = new FaultRules(InstantSource.system(), System::nanoTime);
        List<Resource> resources =
                new ArrayList<>(BuiltInKinds.catalog(dependencies, stores).all());
        resources.add(new MemoryResource<>(rules, clock, random));
        var catalog = new ResourceCatalog(resources);
        var decoder = new ObjectDecoder(schemas);
        var writer = new ProtobufWriter(builtIn);
        return HandlerChain.around(
                new ResourceHandler(
                        () -> catalog,
                        decoder,
                        new PatchReader(builtIn),
                        writer,
                        clock,
                        System::nanoTime),
                new HandlerChain.Parts(
                        credentials ->
                                new AuthenticationResult.Known(
                                        User.authenticated(
                                                credentials.bearerToken().orElseThrow(),
                                                "",
                                                List.of())),
                        new NoSecrets(),
                        new RuleFreshness(() -> true, Duration.ZERO, () -> 0, 0),
                        new InFlightLimits(1, 1),
                        AuditTrail.NONE,
                        new RequestDeadlineFilter(RequestLimits.STANDARD, System::nanoTime),
                        clock),
                new RequestMetrics(() -> 0),
                writer,
                Features.STANDARD,
                Optional.of(new FaultInjector(rules, () -> catalog, decoder)));
    }

    private static final class NoSecrets implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            return action instanceof Action.OnResource asked && asked.resource().equals("secrets")
                    ? new Decision.NoOpinion("")
                    : new Decision.Allowed("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }
}
