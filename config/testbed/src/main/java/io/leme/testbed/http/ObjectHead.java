package io.leme.testbed.http;

/// Identifies one version of an object in a response.
///
/// @param eventType empty outside of a watch
/// @param name in an `ERROR` event, the message of the Status
public record ObjectHead(String eventType, String name, String uid, String version) {}
