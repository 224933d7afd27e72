package io.leme.bench.scale;

/// What identifies one version of an object in a response.
///
/// @param eventType empty outside of a watch
public record ObjectHead(String eventType, String name, String uid, String version) {}
