package io.leme.store.rpc.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.util.JsonFormat;
import io.leme.store.base.Bytes;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.CommandAuthor;
import io.leme.store.command.Compact;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.codec.EnvelopeCodec;
import io.leme.store.command.codec.Samples;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.StoredEntry;
import io.leme.store.rpc.convert.RequestConverter;
import io.leme.wire.rpc.TxnRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryLinesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final LogPosition POSITION = new LogPosition(2, 7);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    put | put { key: "key" value: "value" lease: 300 prev_kv: true }
                    put-ignoring | put { key: "k" ignore_value: true ignore_lease: true }
                    delete-range | delete_range { key: "a" range_end: "c" prev_kv: true }
                    lease-grant | lease_grant { TTL: 9000000000 ID: -2 }
                    lease-expire | lease_expire { ID: 77 term: 5 }
                    login | authenticate { name: "\\303\\251\\303\\251n" }
                    add-user | auth_user_add { name: "u" }
                    revoke-role | auth_user_revoke_role { name: "u" role: "r" }
                    auth-enable | auth_enable { }
                    update-member | member_update { ID: 7 peerURLs: "http://p:1" }
                    raise-format | format_raise { format: 2 members: [7, fffffffffffffff9] }
                    follow-attempt | follow { step: "FOLLOWING to PROMOTING" }
                    follow-events | follow { step: "Events up to revision 300" }
                    """)
    void aCommandReadsAsItsRequest(String sample, String text) throws IOException {
        assertThat(EntryLines.text(entry(Samples.all().get(sample))))
                .containsExactly("7\t2\tab\t" + text);
    }

    @Test
    void everyCommandIsOneLineWithoutSecrets() throws IOException {
        for (Command command : Samples.all().values()) {
            String json = EntryLines.json(entry(command));
            List<String> text = EntryLines.text(entry(command));

            assertThat(JSON.readTree(json).get("commands").size()).isEqualTo(1);
            assertThat(text).singleElement().asString().matches("[\t -~]+");
            assertThat(json + text).doesNotContain("\n", "$2a$", "abcdefgh");
        }
    }

    @Test
    void aPrintedTransactionIsTheRequestOfTheSameCommand() throws IOException {
        Command txn = Samples.all().get("txn");
        JsonNode printed = JSON.readTree(EntryLines.json(entry(txn))).at("/commands/0/txn");

        TxnRequest.Builder request = TxnRequest.newBuilder();
        JsonFormat.parser().merge(printed.toString(), request);

        assertThat(RequestConverter.txn(request.build())).isEqualTo(txn);
    }

    @Test
    void theCommandsOfAllEnvelopesArePrintedInOrderWithTheirCallers() throws IOException {
        Put put = new Put(Bytes.utf8("k\n"), Bytes.utf8("v"), 0, false, false, false);
        StoredEntry entry =
                entry(
                        new Envelope(1, 1, List.of(put)),
                        new Envelope(
                                -1, 1, List.of(new CallerCommand("a\"\n", 3, new Compact(5)))));

        assertThat(EntryLines.text(entry))
                .containsExactly(
                        "7\t2\t1\tput { key: \"k\\n\" value: \"v\" }",
                        "7\t2\tffffffffffffffff\tcompaction { revision: 5 }"
                                + " header { username: \"a\\\"\\n\" auth_revision: 3 }");
        assertThat(EntryLines.json(entry))
                .isEqualTo(
                        """
                        {"index":7,"term":2,"commands":[\
                        {"proposer":"1","put":{"key":"awo=","value":"dg=="}},\
                        {"proposer":"18446744073709551615",\
                        "header":{"username":"a\\"\\n","auth_revision":"3"},\
                        "compaction":{"revision":"5"}}]}\
                        """);
    }

    @Test
    void timeAndAuthorFollowTheCommand() throws IOException {
        CommandAuthor author =
                CommandAuthor.of("gateway", "a\"\n", "kubectl", "patch", "17", "bob");
        StoredEntry entry =
                entry(
                        new Envelope(
                                1,
                                1,
                                86_400_000,
                                List.of(new Compact(5), new Compact(6)),
                                List.of(author, CommandAuthor.NONE)));

        assertThat(EntryLines.text(entry))
                .containsExactly(
                        "7\t2\t1\tcompaction { revision: 5 }"
                                + " stamp { time: \"1970-01-02T00:00:00.000Z\""
                                + " store_user: \"gateway\" user: \"a\\\"\\n\""
                                + " impersonator: \"bob\" client: \"kubectl\""
                                + " verb: \"patch\" audit_id: \"17\" }",
                        "7\t2\t1\tcompaction { revision: 6 }"
                                + " stamp { time: \"1970-01-02T00:00:00.000Z\" }");
        JsonNode commands = JSON.readTree(EntryLines.json(entry)).get("commands");
        assertThat(commands.at("/0/stamp/user").asText()).isEqualTo("a\"\n");
        assertThat(commands.at("/1/stamp")).hasToString("{\"time\":\"1970-01-02T00:00:00.000Z\"}");
    }

    @Test
    void aConfigurationListsItsMembers() throws IOException {
        var entry =
                new StoredEntry.Configuration(POSITION, List.of(1L, 26L), List.of(3L), List.of());

        assertThat(EntryLines.text(entry))
                .containsExactly(
                        "7\t2\t-\tconfiguration { voters: [1, 1a] learners: [3] old_voters: [] }");
        assertThat(EntryLines.json(entry))
                .endsWith("{\"voters\":[\"1\",\"26\"],\"learners\":[\"3\"],\"old_voters\":[]}}");
    }

    @Test
    void commandsOfALaterReleaseAreAnError() {
        var entry = new StoredEntry.Commands(POSITION, ByteBuffer.wrap(new byte[] {9}));

        assertThatThrownBy(() -> EntryLines.json(entry))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("entry 7 cannot be decoded: log entry of version 9");
    }

    private static StoredEntry entry(Command command) {
        return entry(new Envelope(0xab, 1, List.of(command)));
    }

    private static StoredEntry entry(Envelope... envelopes) {
        var bytes = new ByteArrayOutputStream();
        for (Envelope envelope : envelopes) {
            bytes.writeBytes(EnvelopeCodec.encode(envelope));
        }
        return new StoredEntry.Commands(POSITION, ByteBuffer.wrap(bytes.toByteArray()));
    }
}
