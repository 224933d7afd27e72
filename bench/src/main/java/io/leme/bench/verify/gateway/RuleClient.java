package io.leme.bench.verify.gateway;

import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import io.leme.bench.verify.gateway.TightenedRule.Tightening;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Makes a role and an admission policy stricter step by step, and sends requests that only their
/// earlier versions allowed.
record RuleClient(GatewayRecording recording, RandomGenerator random) {
    static final String NAMESPACE = "rules";

    private static final String ROLES =
            "/apis/rbac.authorization.k8s.io/v1/namespaces/" + NAMESPACE + "/role";
    private static final String POLICIES =
            "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";

    /// By how many levels a role can be out of date and still allow a probe.
    private static final int NAMES_OF_A_ROLE = 60;

    /// The rules at level 0 and their bindings, by the paths of their collections.
    static Map<String, String> objects() {
        return Map.of(
                ROLES + "s",
                body(TightenedRule.RIGHT, 0, ""),
                ROLES + "bindings",
                """
                {'metadata':{'name':'rule'},'roleRef':{'kind':'Role','name':'rule'},
                 'subjects':[{'kind':'User','name':'%s'}]}
                """
                        .formatted(GatewayTraffic.TENANT),
                POLICIES + "ies",
                body(TightenedRule.POLICY, 0, ""),
                POLICIES + "ybindings",
                """
                {'metadata':{'name':'rule'},
                 'spec':{'policyName':'rule','validationActions':['Deny']}}
                """);
    }

    /// Raises the level by one. The write requires the version that was read, so that a delayed one
    /// can't lower it again.
    void tighten(TightenedRule rule, GatewayCaller administrator) throws InterruptedException {
        String path = (rule == TightenedRule.RIGHT ? ROLES + "s" : POLICIES + "ies") + "/rule";
        ApiAnswer current = administrator.get(path);
        if (!current.succeeded()) {
            return;
        }
        int level = current.body().at("/metadata/labels/level").asInt() + 1;
        ApiAnswer written =
                administrator.send(
                        "PUT", path, body(rule, level, Long.toString(current.version())));
        if (written.succeeded()) {
            recording.add(new Tightening(rule, level, written.returned()));
        }
    }

    /// Reads from the gateway's cache, which needs no store. The object does not exist.
    void probeRight(GatewayCaller tenant) throws InterruptedException {
        int number = number(TightenedRule.RIGHT);
        record(
                TightenedRule.RIGHT,
                tenant,
                number,
                tenant.get(CONFIG_MAPS + "/name-" + number + "?resourceVersion=0"),
                404,
                403);
    }

    void probePolicy(GatewayCaller administrator) throws InterruptedException {
        int number = number(TightenedRule.POLICY);
        String probe = "{'metadata':{'name':'probe'},'data':{'number':'%d'}}".formatted(number);
        record(
                TightenedRule.POLICY,
                administrator,
                number,
                administrator.send("POST", CONFIG_MAPS + "?dryRun=All", probe),
                201,
                422);
    }

    /// Mostly the highest number that has to be refused by now, else one that is still allowed.
    private int number(TightenedRule rule) {
        long now = System.nanoTime();
        int overdue = recording.levelAt(rule, now - RuleBoundCheck.BOUND.toNanos()) - 1;
        return overdue >= 0 && random.nextInt(4) > 0 ? overdue : recording.levelAt(rule, now);
    }

    private void record(
            TightenedRule rule,
            GatewayCaller caller,
            int number,
            ApiAnswer answer,
            int ifAllowed,
            int ifRefused) {
        if (answer.code() == ifAllowed || answer.code() == ifRefused) {
            recording.add(
                    new RuleProbe(
                            rule,
                            caller.gateway(),
                            number,
                            answer.invoked(),
                            answer.code() == ifAllowed));
        }
    }

    private static String body(TightenedRule rule, int level, String version) {
        return "{'metadata':{'name':'rule','resourceVersion':'%s','labels':{'level':'%d'}},%s}"
                .formatted(
                        version, level, rule == TightenedRule.RIGHT ? role(level) : policy(level));
    }

    private static String role(int level) {
        String names =
                IntStream.range(level, level + NAMES_OF_A_ROLE)
                        .mapToObj(i -> "'name-" + i + "'")
                        .collect(Collectors.joining(","));
        return """
        'rules':[{'apiGroups':[''],'resources':['configmaps'],'verbs':['get'],
         'resourceNames':[%s]}]
        """
                .formatted(names);
    }

    private static String policy(int level) {
        return """
        'spec':{'validations':[{'expression':'int(object.data.number) >= %d'}],
         'matchConstraints':{'resourceRules':[{'apiGroups':[''],'apiVersions':['v1'],
          'operations':['CREATE'],'resources':['configmaps'],'resourceNames':['probe']}]}}
        """
                .formatted(level);
    }
}
