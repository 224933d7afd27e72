package io.leme.gateway.authn;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedTokenFileTest {
    private static final String BOTH = "a,ann,1\nb,bob,2\n";

    @TempDir Path folder;
    private Path file;
    private ReloadedTokenFile tokens;

    @BeforeEach
    void read() throws IOException {
        file = Files.writeString(folder.resolve("tokens.csv"), BOTH);
        tokens = new ReloadedTokenFile(file, TokenScope.STANDARD);
    }

    private AuthenticationResult shown(String token) {
        return tokens.authenticate(new Credentials(List.of(), Optional.of(token)));
    }

    private List<String> accepted() {
        return Stream.of("a", "b", "c")
                .filter(token -> shown(token) instanceof AuthenticationResult.Known)
                .toList();
    }

    private void settle() {
        tokens.reload(Optional.of(file));
        tokens.reload(Optional.of(file));
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text);
        settle();
    }

    @Test
    void aDeletedTokenLosesWhatItHasOpened() throws IOException {
        RevocationCheck ann = ((AuthenticationResult.Known) shown("a")).revocation();
        RevocationCheck bob = ((AuthenticationResult.Known) shown("b")).revocation();

        write("a,ann,1\nc,bob,2\n");

        assertThat(accepted()).containsExactly("a", "c");
        assertThat(ann.status()).isEqualTo(RevocationCheck.Status.GOOD);
        assertThat(bob.status()).isEqualTo(RevocationCheck.Status.REVOKED);

        write("a,ann,1,fewer-rights\n");
        assertThat(ann.status()).isEqualTo(RevocationCheck.Status.REVOKED);
    }

    @Test
    void anInvalidFileEndsTokensButLetsNoneIn() throws IOException {
        write("a,ann,1\nc,carl,3\nbroken\n");
        assertThat(accepted()).containsExactly("a");

        write(BOTH + "broken\n");
        assertThat(accepted()).containsExactly("a");

        write(BOTH);
        assertThat(accepted()).containsExactly("a", "b");
    }

    @Test
    void aFileThatIsBeingWrittenEndsNothing() throws IOException {
        Files.writeString(file, "");
        tokens.reload(Optional.of(file));

        assertThat(accepted()).containsExactly("a", "b");
    }

    @Test
    void aMissingFileEndsAllTokensUntilItIsBack() throws IOException {
        Files.delete(file);
        settle();
        assertThat(accepted()).isEmpty();

        write(BOTH);
        assertThat(accepted()).containsExactly("a", "b");
    }
}
