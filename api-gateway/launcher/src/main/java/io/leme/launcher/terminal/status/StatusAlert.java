package io.leme.launcher.terminal.status;

/// The alert of `leme.rules.yml` that fires for a problem of [StatusDiagnosis].
enum StatusAlert {
    MEMBER_DOWN("LemeStoreMemberDown"),
    NO_QUORUM("LemeStoreNoQuorum"),
    NO_LEADER("LemeStoreNoLeader"),
    BROKEN_LINK("LemeStoreBrokenLink"),
    MEMBER_SICK("LemeStoreMemberSick"),
    MEMBER_BEHIND("LemeStoreMemberBehind"),
    SPACE("LemeStoreSpaceQuota"),
    SLOW_DISK("LemeStoreSlowDisk"),
    ALARM("LemeStoreAlarm"),
    ARCHIVE_LAG("LemeArchiveLag"),
    NOT_RESTORABLE("LemeArchiveNotRestorable"),
    ARCHIVE_NOT_SHARED("LemeArchiveNotShared"),
    OLD_BACKUP("LemeBackupOld"),
    FOLLOWER_LAG("LemeFollowerLag"),
    GATEWAY_DOWN("LemeGatewayDown"),
    GATEWAY_UNREADY("LemeGatewayNotReady"),
    CERTIFICATE("LemeCertificateNotRenewed"),
    /// Fires if the wrong endpoint is a target of Prometheus too.
    WRONG_ENDPOINT("LemeStoreMemberDown");

    final String rule;

    StatusAlert(String rule) {
        this.rule = rule;
    }
}
