package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.apache.ratis.util.VersionInfo;
import org.junit.jupiter.api.Test;

class RatisInternalsTest {
    @Test
    void allMembersAreThere() {
        assertThatCode(RatisInternals::check).doesNotThrowAnyException();
    }

    /// With another version, compare each patch with the new code before this number is changed.
    @Test
    void thePatchesAreWrittenForThisVersion() {
        assertThat(VersionInfo.getSoftwareInfoVersion()).isEqualTo(RatisInternals.EXPECTED_VERSION);
    }
}
