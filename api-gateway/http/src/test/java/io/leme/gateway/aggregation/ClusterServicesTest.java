package io.leme.gateway.aggregation;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.kind.EngineFixture;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.registry.CatalogLookup;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.meta.format.IpAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Nothing is dialled here, and no DNS is asked.
class ClusterServicesTest extends EngineFixture {
    private static final String PORTS =
            "'ports':[{'name':'tls','port':443},{'name':'x','port':80}]";

    private final List<String> asked = new ArrayList<>();

    @Test
    void theClusterDecidesAlsoWhereTheDnsKnowsTheName() {
        service("known", "'clusterIP':'10.96.0.50'," + PORTS);
        service("node", "'type':'NodePort','clusterIP':'10.96.0.51'," + PORTS);
        service("headless", "'clusterIP':'None'," + PORTS);
        service("outside", "'type':'ExternalName','externalName':'known.example'");
        service("lost", "'type':'ExternalName','externalName':'lost.example'");
        ServiceResolver services = services(ClusterServices.Target.CLUSTER_IP);

        assertThat(resolve(services, "known", 443)).isEqualTo("10.96.0.50:443");
        assertThat(resolve(services, "node", 80)).isEqualTo("10.96.0.51:80");
        assertThat(resolve(services, "known", 1))
                .isEqualTo("no service port 1 found for service \"known\"");
        assertThat(resolve(services, "headless", 443)).startsWith("cannot route to service");
        assertThat(resolve(services, "known-elsewhere", 443)).endsWith("not found");
        assertThat(resolve(services, "kubernetes", 443)).isEqualTo("127.0.0.1:6443");
        assertThat(asked).isEmpty();
        assertThat(resolve(services, "outside", 8443)).isEqualTo("192.0.2.9:8443");
        assertThat(resolve(services, "lost", 443)).endsWith("lookup lost.example: no such host");
    }

    @Test
    void theDnsIsAskedFirstIfTheOperatorWantsThat() {
        service("known", "'clusterIP':'10.96.0.50'," + PORTS);
        service("own", "'clusterIP':'10.96.0.51'," + PORTS);
        ServiceResolver services = services(ClusterServices.Target.CLUSTER_IP).afterDns();

        assertThat(resolve(services, "known", 443)).isEqualTo("192.0.2.9:443");
        assertThat(resolve(services, "own", 443)).isEqualTo("10.96.0.51:443");
    }

    @Test
    void endpointsAreReadyAndOfThePortAndTheFamilyOfTheService() {
        service("s", "'clusterIP':'None'," + PORTS);
        service("outside", "'type':'ExternalName','externalName':'known.example'");
        ServiceResolver services = services(ClusterServices.Target.ENDPOINT);
        slice("other", "IPv4", "{'addresses':['10.1.0.9']}");
        assertThat(resolve(services, "s", 443))
                .isEqualTo("no endpoints available for service \"s\"");

        slice("s", "IPv6", "{'addresses':['fd00::1']}");
        assertThat(resolve(services, "s", 443)).isEqualTo("[fd00:0:0:0:0:0:0:1]:9443");

        slice(
                "s",
                "IPv4",
                "{'addresses':['10.1.0.1']},{'addresses':['10.1.0.2'],'conditions':{'ready':true}},"
                        + "{'addresses':['10.1.0.3'],'conditions':{'ready':false}}");
        assertThat(Stream.generate(() -> resolve(services, "s", 443)).limit(30).distinct())
                .containsExactlyInAnyOrder("10.1.0.1:9443", "10.1.0.2:9443");
        assertThat(resolve(services, "s", 80)).startsWith("no endpoints available");
        assertThat(resolve(services, "outside", 443)).startsWith("unsupported service type");
    }

    private ClusterServices services(ClusterServices.Target target) {
        return new ClusterServices(
                new CatalogLookup(() -> catalog),
                SimulatedServices.NONE,
                new ClusterServices.Routing(target, EgressSelector.NONE),
                new InetSocketAddress(6443),
                this::find,
                new Random(7));
    }

    /// A DNS that knows every name that begins with `known`.
    private InetAddress find(String host) throws UnknownHostException {
        if (IpAddress.isLiteral(host)) {
            return InetAddress.ofLiteral(host);
        }
        asked.add(host);
        if (!host.startsWith("known")) {
            throw new UnknownHostException(host);
        }
        return InetAddress.ofLiteral("192.0.2.9");
    }

    private static String resolve(ServiceResolver services, String name, int port) {
        try {
            var address = services.resolve(new ServiceReference("default", name, port));
            String ip = address.getAddress().getHostAddress();
            return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + address.getPort();
        } catch (IOException failure) {
            return failure.getMessage();
        }
    }

    private void service(String name, String spec) {
        create(
                resource("", "services"),
                "{'metadata':{'name':'%s'},'spec':{%s}}".formatted(name, spec));
    }

    private void slice(String service, String family, String endpoints) {
        create(
                resource("discovery.k8s.io", "endpointslices"),
                "{'metadata':{'generateName':'s-','labels':{'kubernetes.io/service-name':'%s'}},"
                                .formatted(service)
                        + "'addressType':'%s','endpoints':[%s],".formatted(family, endpoints)
                        + "'ports':[{'name':'tls','port':9443},{'name':'x'}]}");
    }
}
