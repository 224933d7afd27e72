package io.leme.store.command;

/// Compacts the history below `revision`.
public record Compact(long revision) implements Command {}
