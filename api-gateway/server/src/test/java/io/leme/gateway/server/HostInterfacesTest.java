package io.leme.gateway.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostInterfacesTest {
    @Test
    void onlyARouteToAllAddressesIsADefaultRoute() {
        String table =
                """
                Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT
                tun0 00000000 0100080A 0003 0 0 0 00000080 0 0 0
                eth1 00000000 FE00000A 0003 0 0 100 00000000 0 0 0
                cni0 000011AC 00000000 0001 0 0 0 0000FFFF 0 0 0
                """
                        .replace(' ', '\t');

        assertThat(HostInterfaces.defaultRoutes(table, 4)).containsExactly("eth1");
    }

    @Test
    void theRejectingRouteOfIpv6IsNoDefaultRoute() {
        String table =
                """
                ZERO 01 ZERO 00 ZERO 00000400 00000001 00000000 00000001     tun0
                ZERO 00 ZERO 00 ZERO 00000400 00000001 00000000 00000001     eth1
                ZERO 00 ZERO 00 ZERO ffffffff 00000001 00000000 00200200       lo
                """
                        .replace("ZERO", "0".repeat(32));

        assertThat(HostInterfaces.defaultRoutes(table, 6)).containsExactly("eth1");
    }
}
