package io.leme.common.top;

/// The source of traffic. Unknown parts are empty, and long ones are truncated.
///
/// @param client the program, such as a user agent
/// @param address the host from which the request came
/// @param via who has passed on `user` and `client`, and alone vouches for them
public record ClientName(String user, String client, String address, String via) {
    private static final int MAX_USER_CHARS = 128;
    private static final int MAX_CHARS = 64;

    public ClientName {
        user = cut(user, MAX_USER_CHARS);
        client = cut(client, MAX_CHARS);
        address = cut(address, MAX_CHARS);
        via = cut(via, MAX_CHARS);
    }

    /// The program of a user agent, without the platform and the libraries that follow it.
    public static String program(String userAgent) {
        int space = userAgent.indexOf(' ');
        return space < 0 ? userAgent : userAgent.substring(0, space);
    }

    private static String cut(String text, int chars) {
        if (text.length() <= chars) {
            return text;
        }
        boolean splitsPair = Character.isHighSurrogate(text.charAt(chars - 1));
        return text.substring(0, splitsPair ? chars - 1 : chars);
    }
}
