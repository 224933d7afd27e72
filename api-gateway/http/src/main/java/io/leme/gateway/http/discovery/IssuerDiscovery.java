package io.leme.gateway.http.discovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.authn.ServiceAccountTokens;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Routes;
import io.leme.machinery.codec.JsonText;
import java.util.Map;
import java.util.function.Supplier;

/// The documents by which others verify service account tokens without asking the gateway (OpenID
/// Connect Discovery): the name of the issuer and its public keys.
public final class IssuerDiscovery {
    /// The path of the public keys.
    public static final String KEYS_PATH = "/openid/v1/jwks";

    private static final String ISSUER_PATH = "/.well-known/openid-configuration";

    private IssuerDiscovery() {}

    /// The handlers by path; none if the issuer has no `https` URL, because the protocol knows no
    /// others.
    ///
    /// @param keysUri where others get the public keys
    public static Map<String, Handler> handlers(ServiceAccountTokens tokens, String keysUri) {
        if (!tokens.issuer().startsWith("https://")) {
            return Map.of();
        }
        return Map.of(
                ISSUER_PATH,
                document(ISSUER_PATH, "application/json", () -> issuer(tokens, keysUri)),
                KEYS_PATH,
                document(KEYS_PATH, "application/jwk-set+json", tokens::publicKeys));
    }

    private static ObjectNode issuer(ServiceAccountTokens tokens, String keysUri) {
        ObjectNode issuer = JsonNodeFactory.instance.objectNode();
        issuer.put("issuer", tokens.issuer()).put("jwks_uri", keysUri);
        issuer.putArray("response_types_supported").add("id_token");
        issuer.putArray("subject_types_supported").add("public");
        tokens.algorithms().forEach(issuer.putArray("id_token_signing_alg_values_supported")::add);
        return issuer;
    }

    private static Handler document(String path, String contentType, Supplier<ObjectNode> content) {
        return exchange -> {
            Routes.requireDocument(path, exchange.info());
            return Reply.of(Reply.OK, contentType, JsonText.compact(content.get()))
                    .with("cache-control", "public, max-age=3600");
        };
    }
}
