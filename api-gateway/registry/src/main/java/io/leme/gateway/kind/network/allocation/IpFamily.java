package io.leme.gateway.kind.network.allocation;

import io.leme.machinery.meta.format.IpAddress;
import java.util.Optional;
import java.util.stream.Stream;

/// The version of IP addresses.
public enum IpFamily {
    V4("IPv4"),
    V6("IPv6");

    private final String text;

    IpFamily(String text) {
        this.text = text;
    }

    public static IpFamily of(IpAddress address) {
        return address.family() == 4 ? V4 : V6;
    }

    /// Empty if the text is no address.
    public static Optional<IpFamily> ofAddress(String text) {
        return IpAddress.parse(text).map(IpFamily::of);
    }

    /// Empty if the text is not the name of a family.
    public static Optional<IpFamily> named(String text) {
        return Stream.of(values()).filter(each -> each.text.equals(text)).findFirst();
    }

    /// Its name in the API.
    public String text() {
        return text;
    }

    public IpFamily other() {
        return this == V4 ? V6 : V4;
    }
}
