package io.leme.gateway.http;

import io.leme.gateway.admission.AdmissionChain;
import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.TokenFileAuthenticator;
import io.leme.gateway.authn.TokenScope;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.flow.TestFlows;
import io.leme.gateway.http.filter.HandlerChain;
import io.leme.gateway.http.filter.RequestDeadlineFilter;
import io.leme.gateway.http.filter.RuleFreshness;
import io.leme.gateway.http.resource.ResourceHandler;
import io.leme.gateway.kind.BuiltInKinds;
import io.leme.gateway.kind.SystemObjectsBootstrap;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.keyed.HeapKeySpace;
import io.leme.gateway.storage.keyed.KeyObjectStore;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.codec.ObjectDecoder;
import io.leme.machinery.codec.ProtobufWriter;
import io.leme.machinery.codec.patch.PatchReader;
import io.leme.machinery.codec.schema.KindSchemas;
import io.leme.machinery.codec.schema.ProtobufSchemas;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/// The whole way of a request, from its line to the store, which is a heap.
///
/// There are two users: `admin` may do everything, `writer` everything but create.
public final class InProcessApi implements AutoCloseable {
    private static final ProtobufSchemas SCHEMAS = ProtobufSchemas.load();

    private static final InstantSource CLOCK =
            InstantSource.fixed(Instant.parse("2026-11-23T01:02:03Z"));

    private final RequestDeadlineFilter deadlines =
            new RequestDeadlineFilter(RequestLimits.STANDARD, System::nanoTime);
    private final RequestMetrics metrics = new RequestMetrics(() -> 0);
    private final Handler chain;

    /// @param folder for the file of tokens
    InProcessApi(Path folder, AdmissionPlugin... plugins) throws IOException {
        this(folder, Features.STANDARD, plugins);
    }

    InProcessApi(Path folder, Features features, AdmissionPlugin... plugins) throws IOException {
        this(folder, new KindSchemas(SCHEMAS, features), List.of(plugins));
    }

    private InProcessApi(Path folder, KindSchemas schemas, List<AdmissionPlugin> plugins)
            throws IOException {
        this(folder, schemas, builtIn(schemas, plugins));
    }

    /// Serves the catalogs of the caller.
    public InProcessApi(Path folder, KindSchemas schemas, Supplier<ResourceCatalog> catalogs)
            throws IOException {
        Path tokens = Files.writeString(folder.resolve("tokens"), "admin,admin,1\nwriter,w,2\n");
        chain =
                HandlerChain.around(
                        new ResourceHandler(
                                catalogs,
                                new ObjectDecoder(schemas),
                                new PatchReader(SCHEMAS),
                                new ProtobufWriter(SCHEMAS),
                                CLOCK,
                                System::nanoTime),
                        new HandlerChain.Parts(
                                TokenFileAuthenticator.read(tokens, TokenScope.STANDARD),
                                new NoCreationForWriter(),
                                new RuleFreshness(() -> true, Duration.ZERO, () -> 0, 0),
                                TestFlows.withSeats(100),
                                AuditTrail.NONE,
                                deadlines,
                                CLOCK),
                        metrics,
                        new ProtobufWriter(SCHEMAS),
                        schemas.features(),
                        Optional.empty());
    }

    private static Supplier<ResourceCatalog> builtIn(
            KindSchemas schemas, List<AdmissionPlugin> plugins) {
        HeapKeySpace keys = new HeapKeySpace();
        ResourceCatalog catalog =
                BuiltInKinds.catalog(
                        new ResourceDependencies(
                                schemas, new AdmissionChain(plugins), CLOCK, new Random(7)),
                        type -> new KeyObjectStore(keys, type, System::nanoTime));
        new SystemObjectsBootstrap(catalog).run();
        return () -> catalog;
    }

    /// @param target path and query
    /// @param user whose token is sent
    Reply send(String method, String target, String type, String body, String user) {
        return send(
                method, target, Map.of("content-type", type, "user-agent", "test/1"), body, user);
    }

    public Reply send(
            String method, String target, Map<String, String> headers, String body, String user) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        return send(new TestRequest(method, target).headers(headers).token(user).body(bytes));
    }

    Reply send(TestRequest request) {
        return chain.handle(request.exchange());
    }

    String metrics() {
        return metrics.scrape();
    }

    @Override
    public void close() {
        deadlines.close();
    }

    private static final class NoCreationForWriter implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            boolean creates =
                    action instanceof Action.OnResource asked && asked.verb().equals("create");
            return creates && user.name().equals("w")
                    ? new Decision.NoOpinion("")
                    : new Decision.Allowed("");
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return List.of();
        }
    }
}
