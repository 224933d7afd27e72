package io.leme.gateway.http;

/// A header field of a reply.
public record HttpField(String name, String value) {}
