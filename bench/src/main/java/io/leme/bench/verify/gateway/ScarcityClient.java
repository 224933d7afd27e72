package io.leme.bench.verify.gateway;

import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Competes with other clients for cluster IPs, node ports and the quota of a namespace. It records
/// nothing, because the checks use what the store has committed.
record ScarcityClient(GatewayCaller caller, RandomGenerator random) {
    static final String NAMESPACE = "scarce";

    private static final String PATH = "/api/v1/namespaces/" + NAMESPACE;
    private static final int SERVICES = 6;
    private static final int NAMED_ADDRESSES = 6;
    private static final int FIRST_NODE_PORT = 30_000;
    private static final int NAMED_NODE_PORTS = 16;
    private static final int PODS = 2 * GatewayHistory.MAX_PODS;
    private static final int MAX_CPUS_OF_A_POD = 3;

    /// The quota, by the path of its collection.
    static Map<String, String> objects() {
        return Map.of(
                PATH + "/resourcequotas",
                "{'metadata':{'name':'quota'},'spec':{'hard':{'pods':'%d','requests.cpu':'%d'}}}"
                        .formatted(GatewayHistory.MAX_PODS, GatewayHistory.MAX_CPUS));
    }

    /// Whether a gateway knows the quota. Pods that it admits before that are not charged.
    static boolean knowsQuota(GatewayCaller caller) throws InterruptedException {
        return caller.get(PATH + "/resourcequotas/quota?resourceVersion=0").succeeded();
    }

    void changeService() throws InterruptedException {
        String name = "service-" + random.nextInt(SERVICES);
        String path = PATH + "/services";
        switch (random.nextInt(5)) {
            case 0 -> caller.send("DELETE", path + "/" + name, "");
            case 1, 2 ->
                    caller.send(
                            "PATCH",
                            path + "/" + name,
                            "{'spec':{'ports':[%s]}}".formatted(ports()));
            default ->
                    caller.send(
                            "POST",
                            path,
                            """
                            {'metadata':{'name':'%s'},
                             'spec':{'type':'NodePort','clusterIP':'%s','ports':[%s]}}
                            """
                                    .formatted(name, address(), ports()));
        }
    }

    /// Empty for any.
    private String address() {
        return random.nextBoolean()
                ? ""
                : GatewayTraffic.ADDRESS_PREFIX + (2 + random.nextInt(NAMED_ADDRESSES));
    }

    private String ports() {
        return IntStream.rangeClosed(1, 1 + random.nextInt(2))
                .mapToObj(i -> "{'name':'p%d','port':%d,'nodePort':%d}".formatted(i, i, nodePort()))
                .collect(Collectors.joining(","));
    }

    /// 0 for any.
    private int nodePort() {
        return random.nextInt(8) == 0 ? 0 : FIRST_NODE_PORT + random.nextInt(NAMED_NODE_PORTS);
    }

    void changePod() throws InterruptedException {
        String name = "pod-" + random.nextInt(PODS);
        if (random.nextInt(5) == 0) {
            caller.send("DELETE", PATH + "/pods/" + name, "");
            return;
        }
        caller.send(
                "POST",
                PATH + "/pods",
                """
                {'metadata':{'name':'%s'},'spec':{'containers':[
                 {'name':'c','image':'i','resources':{'requests':{'cpu':'%d'}}}]}}
                """
                        .formatted(name, 1 + random.nextInt(MAX_CPUS_OF_A_POD)));
    }
}
