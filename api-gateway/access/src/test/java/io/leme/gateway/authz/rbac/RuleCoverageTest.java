package io.leme.gateway.authz.rbac;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authz.Rule;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A rule is written as `VERBS PATHS` or `VERBS GROUPS RESOURCES [NAMES]`; `_` is the empty text.
class RuleCoverageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    get g a; list g a; get,list g b | get,list g a,b | ''
                    get g a,b; list g a | get,list g a,b | list g b
                    get g a; get h a | get g,h,i a   | get i a
                    * * *           | * * *          | ''
                    get,list g a    | * g a          | * g a
                    get _,g a       | get * a        | get * a
                    get g a,b       | get g *        | get g *
                    get g */scale   | get g a/scale,*/scale | ''
                    get g */scale   | get g a/log,scale | get g a/log; get g scale
                    get g a/scale   | get g */scale  | get g */scale
                    get g a/*       | get g a/log    | get g a/log
                    get g a         | get g a/,a/log | get g a/; get g a/log
                    get g a         | get g a x,_    | ''
                    get g a x,y     | get g a y,z,_  | get g a z; get g a _
                    get g a x,y     | get g a        | get g a
                    get g a _       | get g a        | get g a
                    * * * _,x       | delete g a     | delete g a
                    get g a *       | get g a x      | get g a x
                    get g a _; list g a | get,list g a | get g a
                    get /a/*        | get /a/b,/a/*,/a,/* | get /a; get /*
                    get /a**        | get /ab        | ''
                    get /a*/b       | get /ab/b      | get /ab/b
                    * *             | get g a; put /a | get g a
                    * * *           | get /a         | get /a
                    """)
    void whatIsNotHeldIsMissing(String held, String asked, String missing) {
        var coverage = new RuleCoverage(rules(held));

        assertThat(coverage.missing(coverage.uncovered(rules(asked)))).isEqualTo(rules(missing));
    }

    private static List<Rule> rules(String text) {
        return Stream.of(text.split("; "))
                .filter(each -> !each.isEmpty())
                .map(RuleCoverageTest::rule)
                .toList();
    }

    private static Rule rule(String text) {
        List<List<String>> lists =
                Stream.of(text.split(" "))
                        .map(each -> List.of(each.replace("_", "").split(",", -1)))
                        .toList();
        return lists.size() == 2
                ? new Rule.OnPaths(lists.get(0), lists.get(1))
                : new Rule.OnResources(
                        lists.get(0),
                        lists.get(1),
                        lists.get(2),
                        lists.size() > 3 ? lists.get(3) : List.of());
    }
}
