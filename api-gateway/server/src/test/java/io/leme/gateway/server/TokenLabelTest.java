package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.kind.GatewayWrites;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.machinery.codec.ApiObject;
import org.junit.jupiter.api.Test;

class TokenLabelTest extends EngineFixture {
    @Test
    void theUseOfATokenIsNotNotedInALaterSecretOfTheSameName() {
        var objects =
                new AuthenticationWiring.CatalogTokenObjects(
                        new CatalogLookup(() -> catalog), true);
        ApiObject earlier = create(secrets, "{'metadata':{'name':'token'}}");
        GatewayWrites.delete(secrets, earlier.name());
        ApiObject later = create(secrets, "{'metadata':{'name':'token'}}");

        objects.label(earlier.meta(), "earlier", "used");
        objects.label(later.meta(), "later", "used");

        assertThat(secrets.get(later.name(), "").meta().labels()).containsOnlyKeys("later");
    }
}
