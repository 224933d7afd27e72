package io.leme.store.command;

/// Raises or ends an alarm, which may already be raised or ended.
public record SwitchAlarm(MemberAlarm alarm, boolean raised) implements Command {}
