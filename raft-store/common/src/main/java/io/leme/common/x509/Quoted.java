package io.leme.common.x509;

/// Quotes names from certificates for error messages and logs.
final class Quoted {
    private static final int MAX_CHARACTERS = 200;

    private Quoted() {}

    /// In quotation marks, shortened, and without control characters.
    static String text(String name) {
        return '"' + plain(name) + '"';
    }

    static String plain(String name) {
        String shown =
                name.length() > MAX_CHARACTERS ? name.substring(0, MAX_CHARACTERS) + "..." : name;
        return shown.replaceAll("\\p{Cntrl}", "?");
    }
}
