package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Membership.Peer;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OddVotersTest {
    /// Each word is a member, and member 1 leads: `v` votes, `s` is a spare, `l` may get no vote,
    /// `r` was removed, and `d` is down.
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    one spare waits                        | v s           | []
                    a single voter promotes two at once    | v s s s s     | [2, 3]
                    a spare that is down does not count    | v s sd        | []
                    nor does a learner                     | v s l         | []
                    three voters grow one at a time        | v v v s s     | [4]
                    a voter that is down keeps its vote    | v v vd s      | []
                    a spare comes before a live voter goes | v v vr s      | [4]
                    a dead voter goes before a spare comes | v v vrd s     | [3]
                    the removed goes before the demoted    | v v vr        | [3]
                    unless the demoted is down             | v v v vd vr   | [4]
                    the leader is not demoted              | v v           | [2]
                    the only voter hands its vote over     | vr s          | [2]
                    or waits for the spare                 | vr sd         | []
                    a voter stays while a quorum needs it  | v vd vd vr vr | []
                    """)
    void theNextChange(String rule, String members, String changed) {
        List<String> words = List.of(members.split(" ", -1));
        List<Peer> peers =
                with("", words).stream()
                        .sorted()
                        .map(id -> new Peer(id, "log", 1, !with("v", words).contains(id)))
                        .toList();
        Set<Long> inSync =
                with("", words).stream()
                        .filter(id -> !with("d", words).contains(id))
                        .collect(Collectors.toSet());

        var voters = new OddVoters(1, peers, with("r", words), with("s", words), inSync);

        assertThat(voters.next().stream().map(Peer::id).toList()).as(rule).hasToString(changed);
    }

    private static Set<Long> with(String letter, List<String> words) {
        return LongStream.rangeClosed(1, words.size())
                .filter(id -> words.get((int) id - 1).contains(letter))
                .boxed()
                .collect(Collectors.toSet());
    }
}
