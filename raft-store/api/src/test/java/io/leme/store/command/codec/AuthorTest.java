package io.leme.store.command.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.base.Bytes;
import io.leme.store.base.MalformedBytesException;
import io.leme.store.command.CommandAuthor;
import org.junit.jupiter.api.Test;

final class AuthorTest {
    @Test
    void eachTextComesBack() {
        CommandAuthor author = CommandAuthor.of("store", "één", "kubectl", "", "17", "bob");

        assertThat(new CommandAuthor(author.encoded()))
                .hasToString("Author[store, één, kubectl, , 17, bob]");
        assertThat(author.withStoreUser("root"))
                .hasToString("Author[root, één, kubectl, , 17, bob]");
        assertThat(CommandAuthor.ofStoreUser("")).isEqualTo(CommandAuthor.NONE);
        assertThat(CommandAuthor.NONE.user()).isEmpty();
    }

    @Test
    void longTextsAreCutBetweenCharacters() {
        String euros = "€".repeat(1_000);
        String letters = "x".repeat(1_000);

        CommandAuthor cut = CommandAuthor.of(euros, euros, euros, euros, euros, euros);
        CommandAuthor longest =
                CommandAuthor.of(letters, letters, letters, letters, letters, letters);

        assertThat(cut.user()).isEqualTo("€".repeat(85));
        assertThat(cut.verb()).isEqualTo("€".repeat(10));
        assertThat(longest.encoded().length()).isLessThanOrEqualTo(CommandAuthor.MAX_BYTES);
    }

    @Test
    void otherBytesAreNoAuthor() {
        assertThatThrownBy(() -> new CommandAuthor(Bytes.wrap(new byte[] {0, 0, 9})))
                .isInstanceOf(MalformedBytesException.class);
        assertThatThrownBy(() -> new CommandAuthor(Bytes.wrap(new byte[7])))
                .isInstanceOf(MalformedBytesException.class);
    }
}
