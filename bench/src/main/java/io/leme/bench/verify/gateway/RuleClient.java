package io.leme.bench.verify.gateway;

import io.leme.bench.verify.gateway.RuleBoundCheck.RuleProbe;
import io.leme.bench.verify.gateway.RuleBoundCheck.TightenedRule;
import io.leme.bench.verify.gateway.RuleBoundCheck.Tightening;
import io.leme.bench.verify.recording.Recording;
import java.io.IOException;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Makes a role or an admission policy stricter step by step, and sends requests that only its
/// earlier versions allowed.
record RuleClient(TightenedRule rule, Recording recording, RandomGenerator random) {
    private static final String NAMESPACE = "rules";
    private static final String ROLES = GatewayCaller.RBAC + NAMESPACE + "/roles";
    private static final String POLICIES =
            "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolic";
    private static final String CONFIG_MAPS = "/api/v1/namespaces/" + NAMESPACE + "/configmaps";

    /// By how many levels a role can be out of date and still allow a probe.
    private static final int NAMES_OF_A_ROLE = 60;

    /// Creates the rules at level 0, and their bindings.
    static void prepare(GatewayCaller administrator) throws IOException, InterruptedException {
        administrator.createNamespace(NAMESPACE);
        administrator.write("POST", ROLES, body(TightenedRule.RIGHT, 0, ""));
        administrator.grantToTenant(NAMESPACE, "Role", "rule");
        administrator.write("POST", POLICIES + "ies", body(TightenedRule.POLICY, 0, ""));
        String binding = "'spec':{'policyName':'rule','validationActions':['Deny']}";
        administrator.create(POLICIES + "ybindings", "rule", binding);
    }

    /// Raises the level by one. The write requires the version that was read, so that a delayed one
    /// can't lower it again.
    void tighten(GatewayCaller administrator) throws InterruptedException {
        String path = (rule == TightenedRule.RIGHT ? ROLES : POLICIES + "ies") + "/rule";
        ApiAnswer current = administrator.get(path);
        if (!current.succeeded()) {
            return;
        }
        int level = current.body().at("/metadata/labels/level").asInt() + 1;
        String next = body(rule, level, Long.toString(current.version()));
        ApiAnswer written = administrator.send("PUT", path, next);
        if (written.succeeded()) {
            recording.add(new Tightening(rule, level, written.returned()));
        }
    }

    /// Mostly sends the highest number that has to be refused by now, else one that is still
    /// allowed.
    void probe(GatewayCaller user) throws InterruptedException {
        long now = System.nanoTime();
        int overdue = levelAt(now - RuleBoundCheck.BOUND.toNanos()) - 1;
        int number = overdue >= 0 && random.nextInt(4) > 0 ? overdue : levelAt(now);
        if (rule == TightenedRule.RIGHT) {
            // Reads from the gateway's cache, which needs no store. The object does not exist.
            String path = CONFIG_MAPS + "/name-" + number + "?resourceVersion=0";
            record(user, number, user.get(path), 404, 403);
        } else {
            String probe = "{'metadata':{'name':'probe'},'data':{'number':'" + number + "'}}";
            String path = CONFIG_MAPS + "?dryRun=All";
            record(user, number, user.send("POST", path, probe), 201, 422);
        }
    }

    /// The level that was last acknowledged before a time; 0 if none was.
    private int levelAt(long nanos) {
        return recording
                .all(Tightening.class)
                .filter(each -> each.rule() == rule && each.acknowledged() - nanos < 0)
                .mapToInt(Tightening::level)
                .findFirst()
                .orElse(0);
    }

    private void record(
            GatewayCaller user, int number, ApiAnswer answer, int ifAllowed, int ifRefused) {
        boolean allowed = answer.code() == ifAllowed;
        if (allowed || answer.code() == ifRefused) {
            recording.add(new RuleProbe(rule, user.gateway(), number, answer.invoked(), allowed));
        }
    }

    private static String body(TightenedRule rule, int level, String version) {
        String fields = rule == TightenedRule.RIGHT ? role(level) : policy(level);
        return "{'metadata':{'name':'rule','resourceVersion':'%s','labels':{'level':'%d'}},%s}"
                .formatted(version, level, fields);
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
