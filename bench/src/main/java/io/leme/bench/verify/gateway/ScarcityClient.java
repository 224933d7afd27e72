package io.leme.bench.verify.gateway;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundContext;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Competes with other clients for cluster IPs, node ports and the quota of a namespace. It records
/// nothing, because the checks use what the store has committed.
record ScarcityClient(GatewayCaller caller, RandomGenerator random) {
    static final String NAMESPACE = "scarce";

    // The limits of the quota.
    static final int MAX_PODS = 5;
    static final int MAX_CPUS = 8;

    private static final String ADDRESS_PREFIX = "10.96.0.";

    /// Small, so that the addresses that services get by chance collide too.
    static final String SERVICE_NETWORK = ADDRESS_PREFIX + "0/27";

    private static final String PATH = "/api/v1/namespaces/" + NAMESPACE;
    private static final int SERVICES = 6;
    private static final int NAMED_ADDRESSES = 6;
    private static final int FIRST_NODE_PORT = 30_000;
    private static final int NAMED_NODE_PORTS = 16;
    private static final int PODS = 2 * MAX_PODS;
    private static final int MAX_CPUS_OF_A_POD = 3;

    /// Creates the quota, and waits until each gateway knows it. Pods that it admits before that
    /// are not charged.
    static void prepare(List<GatewayCaller> gateways, RoundContext round)
            throws IOException, InterruptedException {
        String quota =
                "'spec':{'hard':{'pods':'%d','requests.cpu':'%d'}}".formatted(MAX_PODS, MAX_CPUS);
        gateways.getFirst().createNamespace(NAMESPACE);
        gateways.getFirst().create(PATH + "/resourcequotas", "quota", quota);
        for (GatewayCaller each : gateways) {
            round.require(
                    Guarantee.QUOTA,
                    each.gateway() + " does not know the quota",
                    () -> each.get(PATH + "/resourcequotas/quota?resourceVersion=0").succeeded());
        }
    }

    void changeService() throws InterruptedException {
        String name = "service-" + random.nextInt(SERVICES);
        String path = PATH + "/services";
        switch (random.nextInt(5)) {
            case 0 -> caller.send("DELETE", path + "/" + name, "");
            case 1, 2 -> caller.send("PATCH", path + "/" + name, "{'spec':{" + ports() + "}}");
            default -> caller.send("POST", path, service(name));
        }
    }

    private String service(String name) {
        return "{'metadata':{'name':'%s'},'spec':{'type':'NodePort','clusterIP':'%s',%s}}"
                .formatted(name, address(), ports());
    }

    /// Empty for any.
    private String address() {
        return random.nextBoolean() ? "" : ADDRESS_PREFIX + (2 + random.nextInt(NAMED_ADDRESSES));
    }

    private String ports() {
        return IntStream.rangeClosed(1, 1 + random.nextInt(2))
                .mapToObj(i -> "{'name':'p%d','port':%d,'nodePort':%d}".formatted(i, i, nodePort()))
                .collect(Collectors.joining(",", "'ports':[", "]"));
    }

    /// 0 for any.
    private int nodePort() {
        return random.nextInt(8) == 0 ? 0 : FIRST_NODE_PORT + random.nextInt(NAMED_NODE_PORTS);
    }

    void changePod() throws InterruptedException {
        String name = "pod-" + random.nextInt(PODS);
        if (random.nextInt(5) == 0) {
            caller.send("DELETE", PATH + "/pods/" + name, "");
        } else {
            caller.send("POST", PATH + "/pods", pod(name, 1 + random.nextInt(MAX_CPUS_OF_A_POD)));
        }
    }

    static String pod(String name, int cpus) {
        return """
        {'metadata':{'name':'%s'},'spec':{'containers':[
         {'name':'c','image':'i','resources':{'requests':{'cpu':'%d'}}}]}}
        """
                .formatted(name, cpus);
    }
}
