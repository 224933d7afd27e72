package io.leme.launcher.machine;

import static io.leme.launcher.machine.RevocationList.NOT_REQUESTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevocationListTest {
    @Test
    void noClockDecidesAboutTheCertificatesOfKubeconfigs() {
        for (long clock : List.of(0L, Long.MAX_VALUE)) {
            RevocationList list =
                    RevocationList.EMPTY
                            .withIssued("01", "alice", List.of())
                            .withUser("alice", clock)
                            .withIssued("02", "alice", List.of());

            assertThat(list.revokes("01", "alice", NOT_REQUESTED)).isTrue();
            assertThat(list.revokes("02", "alice", NOT_REQUESTED)).isFalse();
            assertThat(list.revokes("03", "bob", NOT_REQUESTED)).isFalse();
            assertThat(list.withSerial("02").revokes("02", "alice", NOT_REQUESTED)).isTrue();
            assertThat(list.withUser("alice", 0).revokes("02", "alice", NOT_REQUESTED)).isTrue();
        }
    }

    @Test
    void aRequestThatIsSignedLaterWorksAndASlowClockBringsNoneBack() {
        RevocationList list = RevocationList.EMPTY.withUser("node", 5000).withUser("node", 0);

        assertThat(list.revokes("01", "node", 5000)).isTrue();
        assertThat(list.revokes("01", "node", 6000)).isFalse();
    }

    @Test
    void copiesOfTwoTimesGiveTheLaterStateInEitherOrder() {
        RevocationList early =
                RevocationList.EMPTY
                        .withUser("alice", 5)
                        .withIssued("01", "alice", List.of())
                        .withUser("bob", 5);
        RevocationList late =
                early.withSerial("09").withUser("alice", 0).withIssued("02", "bob", List.of());

        assertThat(early.including(late)).isEqualTo(late);
        assertThat(late.including(early)).isSameAs(late);
        assertThat(early.including(late).revokes("01", "alice", NOT_REQUESTED)).isTrue();
        assertThat(early.withConfirmation("a").including(late).confirmedBy()).isEmpty();
    }

    @Test
    void eachChangeNeedsNewConfirmations() {
        RevocationList list = RevocationList.EMPTY.withUser("alice", 1).withConfirmation("a");

        assertThat(list.withSerial("01").confirmedBy()).isEmpty();
        assertThat(list.withUser("alice", 1).confirmedBy()).isEmpty();
        assertThat(list.withIssued("01", "alice", List.of()).confirmedBy()).isEmpty();
        assertThat(list.withIssued("01", "bob", List.of())).isEqualTo(list);
    }

    @Test
    void storedRecordsKeepTheirFields() throws IOException {
        String list =
                """
                {"serials":["01"],"users":{"alice":{"epochMillis":7,"reissued":["02"]}},
                 "confirmedBy":["a"]}
                """;
        String issued =
                """
                {"serial":"02","user":"alice","groups":["dev"],"issued":"2027-01-01T00:00:00Z",
                 "expires":"2028-01-01T00:00:00Z","issuer":"CN=leme-ca"}
                """;

        assertThat(RecordJson.write(RecordJson.read(list, RevocationList.class, "")))
                .isEqualToIgnoringWhitespace(list);
        assertThat(RecordJson.write(RecordJson.read(issued, UserCertificates.Issued.class, "")))
                .isEqualToIgnoringWhitespace(issued);
    }
}
