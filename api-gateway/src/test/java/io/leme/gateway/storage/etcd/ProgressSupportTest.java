package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressSupportTest {
    @Test
    void onlyVersionsThatAlwaysReportProgressInOrderAreTrusted() {
        for (String sound : List.of("3.4.31", "3.5.13", "3.5.21", "3.6.0", "4.0.0-rc.1")) {
            assertThat(ProgressSupport.isReliableVersion(sound)).as(sound).isTrue();
        }
        for (String unsound :
                List.of(
                        "3.3.27", "3.4.25", "3.4.30", "3.5.0", "3.5.8", "3.5.12", "3.5", "",
                        "next")) {
            assertThat(ProgressSupport.isReliableVersion(unsound)).as(unsound).isFalse();
        }
    }
}
