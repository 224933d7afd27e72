package io.leme.gateway.registry.computed;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.codec.ApiObject;
import org.junit.jupiter.api.Test;

class PodBindingsTest extends EngineFixture {
    private final Resource pods = resource("", "pods");

    @Test
    void aBindingAssignsThePodOfItsName() {
        create(pods, "{'metadata':{'name':'p'},'spec':{'containers':[{'name':'c','image':'i'}]}}");

        assertRefused(400, "Name parameter required.", () -> bind(""));
        assertRefused(
                400, "Name parameter invalid: \"a/p\": may not contain '/'", () -> bind("a/p"));
        assertRefused(404, "pods \"q\" not found", () -> bind("q"));
        assertThat(bind("p").tree().path("status").asText()).isEqualTo("Success");
        assertThat(pods.get(name("default", "p"), "").tree().at("/spec/nodeName").asText())
                .isEqualTo("n");
    }

    private ApiObject bind(String pod) {
        return create(
                new PodBindings(pods), "{'metadata':{'name':'" + pod + "'},'target':{'name':'n'}}");
    }
}
