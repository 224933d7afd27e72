package io.leme.gateway.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.controller.apiserver.IdentityLease;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RefusedExpiryTest extends FailingAdmissionFixture {
    private static final InstantSource TOMORROW = InstantSource.fixed(NOW.plus(Duration.ofDays(1)));

    @BeforeEach
    void refuseTheFirstObject() {
        admitWith(request -> {
            if (request.name().equals("a")) {
                throw ApiErrors.serviceUnavailable("down");
            }
        });
    }

    @Test
    void anEventHoldsUpNoOther() {
        String event = "{'metadata':{'name':'NAME'},'involvedObject':{'namespace':'default'}}";
        List.of("a", "b").forEach(name -> create(events, event.replace("NAME", name)));

        assertThatThrownBy(new EventTtlController(admitted, TOMORROW, Duration.ofHours(1))::sweep)
                .hasMessage("down");

        assertThat(left(events)).containsExactly("a");
    }

    @Test
    void anIdentityLeaseHoldsUpNoOther() {
        String lease =
                "{'metadata':{'name':'NAME',"
                        + "'labels':{'apiserver.kubernetes.io/identity':'kube-apiserver'}}}";
        List.of("a", "b")
                .forEach(name -> createIn(leases, "kube-system", lease.replace("NAME", name)));

        assertThatThrownBy(new IdentityLease(admitted, "host", 6443, TOMORROW)::collectGarbage)
                .hasMessage("down");

        assertThat(left(leases)).containsExactly("a");
    }
}
