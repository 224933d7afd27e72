package io.leme.common.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyGroupingTest {
    @ParameterizedTest
    @CsvSource({
        "'', 4, /registry/pods/shop/web, /registry/pods/shop/",
        "'', 4, /registry/example.com/widgets/shop/a, /registry/example.com/widgets/shop/",
        "'', 4, /registry/clusterroles/system:node, /registry/clusterroles/",
        "'', 2, /registry/pods/shop/web, /registry/pods/",
        "'', 4, a/b/c/d/e/f, a/b/c/d/",
        "'', 1, user:17:name, user:",
        "'', 4, flat, flat",
        "'', 4, '', ''",
        "/registry/, 1, /registry/pods/shop/web, /registry/pods/",
        "/registry/pods, 1, /registry/pods/shop/web, /registry/pods/shop/",
        "/registry/pods/shop/, 4, /registry/pods/shop/web, /registry/pods/shop/web",
        "/registry/pods/, 4, /registry/pods/, /registry/pods/",
        "/registry/pods/, 4, /registry/secrets/shop/a,"
    })
    void aKeyCountsUnderItsFolder(String prefix, int depth, String key, String group) {
        assertThat(new KeyGrouping(prefix, depth).groupOf(key))
                .isEqualTo(Optional.ofNullable(group));
    }

    @ParameterizedTest
    @CsvSource({
        "/a/b, '', /a/b",
        "/a/, /a0, /a/",
        "/a/x/y, /a0, /a/",
        "/a/x, /a/z, /a/",
        "/a/x, /a0b, /a",
        "/a, /a/b, /a",
        "a, z, ''"
    })
    void aRangeCountsUnderThePrefixOfAllItsKeys(String from, String end, String prefix) {
        assertThat(KeyGrouping.commonPrefix(from, end)).isEqualTo(prefix);
    }

    @Test
    void aRangeWithoutEndHasNoPrefix() {
        assertThat(KeyGrouping.commonPrefix("/a", "\0")).isEmpty();
        assertThat(KeyGrouping.commonPrefix("\0", "\0")).isEmpty();
    }

    @Test
    void longKeysAndNamesAreCut() {
        String text = "x".repeat(5000);

        assertThat(new KeyGrouping("", 4).groupOf(text + "/a")).contains("x".repeat(256));
        assertThat(new ClientName(text, text, text, text).toString()).hasSizeLessThan(400);
    }
}
