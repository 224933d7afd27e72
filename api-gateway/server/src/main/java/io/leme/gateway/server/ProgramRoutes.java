package io.leme.gateway.server;

import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.http.Handler;
import io.leme.gateway.telemetry.ClusterMetrics;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Paths and metrics that a program adds to the gateway that it runs.
///
/// @param authorized by path; behind authentication and authorization
/// @param open by path; audited, but they have to check credentials themselves
/// @param revocations of the client certificates
/// @param tokenFile the file that is in force in place of the one that the gateway has started
///   with; empty if there is none any more
public record ProgramRoutes(
        Map<String, Handler> authorized,
        Map<String, Handler> open,
        Optional<ClusterMetrics> metrics,
        RevocationCheck.Source revocations,
        Function<Path, Optional<Path>> tokenFile) {
    static final ProgramRoutes NONE =
            new ProgramRoutes(
                    Map.of(),
                    Map.of(),
                    Optional.empty(),
                    RevocationCheck.Source.WITHOUT_LIST,
                    Optional::of);

    Handler beside(Handler routes) {
        return exchange ->
                authorized.getOrDefault(exchange.request().path(), routes).handle(exchange);
    }

    Handler before(Handler chain, UnaryOperator<Handler> audited) {
        return exchange -> {
            Handler own = open.get(exchange.request().path());
            return (own == null ? chain : audited.apply(own)).handle(exchange);
        };
    }
}
