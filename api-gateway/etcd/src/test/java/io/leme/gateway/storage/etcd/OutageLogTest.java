package io.leme.gateway.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutageLogTest {
    @Test
    void eachOutageIsLoggedWhenItBeginsAndEnds() {
        List<String> lines = new ArrayList<>();
        var log = new OutageLog(lines::add);
        List<String> watches = List.of("pods", "nodes", "closed");

        watches.forEach(each -> log.onInterrupted(each, "no leader"));
        watches.subList(0, 2).forEach(log::onResumed);
        assertThat(lines).singleElement().asString().endsWith("no leader");
        log.forget(watches.getLast());
        assertThat(lines).hasSize(2).last().asString().endsWith("have resumed");

        watches.forEach(each -> log.onInterrupted(each, "refused"));
        watches.forEach(log::forget);
        assertThat(lines).hasSize(3).last().asString().endsWith("refused");
    }
}
