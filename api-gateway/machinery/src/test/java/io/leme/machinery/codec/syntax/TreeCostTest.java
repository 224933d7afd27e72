package io.leme.machinery.codec.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.machinery.codec.TreeCost;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TreeCostTest {
    @Test
    void theQuickEstimateIsNeverBelowTheExactOne() {
        var random = new Random(1);
        for (int round = 0; round < 2000; round++) {
            byte[] text = new byte[random.nextInt(100)];
            for (int i = 0; i < text.length; i++) {
                text[i] = (byte) "{[,\":a\\]}".charAt(random.nextInt(9));
            }

            assertThat(TreeCost.atMostOfJson(text)).isGreaterThanOrEqualTo(TreeCost.ofJson(text));
        }
    }

    @Test
    void plainTextAddsNothingToTheQuickEstimate() {
        byte[] plain = "é:;+-Zz|<}] ".repeat(100).getBytes(StandardCharsets.UTF_8);

        assertThat(TreeCost.atMostOfJson(plain)).isEqualTo(TreeCost.atMostOfJson(new byte[0]));
    }
}
