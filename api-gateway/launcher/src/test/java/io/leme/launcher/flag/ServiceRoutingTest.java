package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.ApiSettings;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceRoutingTest {
    @ParameterizedTest
    @CsvSource({
        "--enable-aggregator-routing=false,false,false",
        "--enable-aggregator-routing,true,false",
        "--resolve-services-by-dns,false,true"
    })
    void bothCommandsTakeTheFlags(String flag, boolean endpoints, boolean dnsFirst) {
        var up = ParsedFlags.up(flag);
        var line = GatewaySettings.commandLine(List.of(flag));

        assertThat(ApiOptions.settings(line).routing())
                .isEqualTo(up.api().routing())
                .isEqualTo(new ApiSettings.ServiceRouting(endpoints, dnsFirst));
        assertThat(line.problems()).isEmpty();
        assertThat(line.warnings()).isEmpty();
    }
}
