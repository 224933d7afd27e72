package io.leme.store.auth;

/// The user of a request, and the auth revision at which the user was authenticated.
public record CallerIdentity(String user, long authRevision) {
    public static final CallerIdentity ANONYMOUS = new CallerIdentity("", 0);
}
