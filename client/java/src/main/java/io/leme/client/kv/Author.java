package io.leme.client.kv;

/// The author of a write. Leme records it with the revision unverified, cuts long texts, and
/// decides nothing by it. etcd ignores it. A part that is not known is empty.
///
/// @param client the program of that user, such as a user agent
/// @param verb what the user has asked for, such as `patch`
/// @param auditId names the request in the caller's own logs
/// @param impersonator who has acted as that user, if another one has
public record Author(String user, String client, String verb, String auditId, String impersonator) {
    /// Nothing is passed on.
    public static final Author NONE = new Author("", "", "", "", "");
}
