package io.leme.gateway.http;

import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.registry.Resource;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A request, with what the filters have added to it so far.
///
/// Confined to the thread that handles the request.
public final class Exchange {
    /// Kubernetes' limit for all warnings of a response.
    public static final int MAX_WARNINGS_CHARS = 4096;

    /// The length to which each warning is cut if they exceed the limit.
    public static final int CUT_WARNING_CHARS = 256;

    /// Python's HTTP client refuses a response with more than 100 header fields.
    private static final int MAX_WARNINGS = 64;

    private final Request request;
    private final SequencedSet<String> warnings = new LinkedHashSet<>();
    private final List<HttpField> responseFields = new ArrayList<>(2);
    private @Nullable RequestInfo info;
    private User user = User.ANONYMOUS;
    private RevocationCheck revocation = RevocationCheck.NONE;
    private Instant expiry = Instant.MAX;
    private @Nullable User impersonator;
    private @Nullable UnaryOperator<Resource> resourceDecorator;
    private boolean served;
    private boolean relayed;
    private boolean compressesWatchList;
    private int cutWarningsChars;
    private String auditId = "";
    private Optional<RequestAudit> audit = Optional.empty();
    private Runnable createCheck = () -> {};
    private Function<Action, Decision> decisions = _ -> new Decision.NoOpinion("");
    private Optional<Duration> watchTimeout = Optional.empty();
    private Predicate<Action> impersonatorCheck = _ -> true;
    private @Nullable InstantSource tableClock;

    public Exchange(Request request) {
        this.request = request;
    }

    public Request request() {
        return request;
    }

    /// The parsed path and method; set by the request info filter.
    public RequestInfo info() {
        if (info == null) {
            throw new IllegalStateException("the request has not been parsed yet");
        }
        return info;
    }

    /// The parsed path and method; empty if parsing failed or has not happened yet.
    public Optional<RequestInfo> findInfo() {
        return Optional.ofNullable(info);
    }

    /// The caller; anonymous until the authentication filter has run.
    public User user() {
        return user;
    }

    /// Tells whether the caller's credentials have been revoked.
    public RevocationCheck revocation() {
        return revocation;
    }

    public void setRevocation(RevocationCheck check) {
        revocation = check;
    }

    /// When the caller's credentials end by themselves.
    public Instant expiry() {
        return expiry;
    }

    public void setExpiry(Instant time) {
        expiry = time;
    }

    /// The caller that impersonates [#user]; empty without impersonation.
    public Optional<User> impersonator() {
        return Optional.ofNullable(impersonator);
    }

    /// Lets the rest of the request run as another user.
    public void impersonate(User other) {
        impersonator = user;
        user = other;
    }

    /// Whether the impersonator may do a further action as the user. A constrained impersonation is
    /// granted for single actions.
    public boolean isImpersonationAllowed(Action action) {
        return impersonatorCheck.test(action);
    }

    public void setImpersonatorCheck(Predicate<Action> check) {
        impersonatorCheck = check;
    }

    /// The clock from which the ages in a table count, if that is not the present.
    public Optional<InstantSource> tableClock() {
        return Optional.ofNullable(tableClock);
    }

    public void setTableClock(InstantSource clock) {
        tableClock = clock;
    }

    /// Identifies the request in audit events; empty outside of the full chain.
    public String auditId() {
        return auditId;
    }

    public void setAuditId(String id) {
        auditId = id;
    }

    /// Empty if the gateway has no audit policy.
    public Optional<RequestAudit> audit() {
        return audit;
    }

    public void setAudit(RequestAudit opened) {
        audit = Optional.of(opened);
    }

    /// Marks that the requested resource exists.
    public void markServed() {
        served = true;
    }

    /// Whether the requested resource was found in the catalog.
    public boolean isServed() {
        return served;
    }

    /// Marks that the response comes from another server, which has chosen its content encoding.
    public void markRelayed() {
        relayed = true;
    }

    public boolean isRelayed() {
        return relayed || (info != null && info.isConnect());
    }

    /// Marks that the client accepts gzip, and that the feature gate for watch lists is on.
    public void allowCompressedWatchList() {
        compressesWatchList = true;
    }

    public boolean compressesWatchList() {
        return compressesWatchList;
    }

    /// Adds a `Warning` header for the user of the client. Repeated texts are dropped, and so is
    /// what the response has no room for.
    public void warn(String text) {
        int kept = Math.min(text.length(), MAX_WARNINGS_CHARS + 1);
        if (warnings.size() < MAX_WARNINGS
                && cutWarningsChars <= MAX_WARNINGS_CHARS
                && warnings.add(text.substring(0, kept))) {
            cutWarningsChars += Math.min(kept, CUT_WARNING_CHARS);
        }
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// Goes back to an earlier result of [#warnings], for a request that is decided again.
    public void resetWarnings(List<String> earlier) {
        warnings.clear();
        cutWarningsChars = 0;
        earlier.forEach(this::warn);
    }

    /// Adds a header field to the response, also if that is an error.
    public void addResponseField(String name, String value) {
        responseFields.add(new HttpField(name, value));
    }

    /// The reply with the fields of [#addResponseField].
    public Reply withResponseFields(Reply reply) {
        Reply complete = reply;
        for (HttpField field : responseFields) {
            complete = complete.with(field.name(), field.value());
        }
        return complete;
    }

    /// Checks that the user may also create the object that the request writes.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException Forbidden
    public void requireCreateAllowed() {
        createCheck.run();
    }

    /// The lifetime of a watch that asks for none; set by the deadline filter.
    public Optional<Duration> watchTimeout() {
        return watchTimeout;
    }

    public void setWatchTimeout(Duration timeout) {
        watchTimeout = Optional.of(timeout);
    }

    /// Asks whether the user may do a further action. Before authorization, none is allowed.
    public Decision decide(Action action) {
        return decisions.apply(action);
    }

    public void setAuthorizer(Authorizer authorizer) {
        decisions = action -> authorizer.decide(user, action);
    }

    /// Lets the verbs of this request run on a resource that stands in for the requested one.
    public void setResourceDecorator(UnaryOperator<Resource> decorator) {
        resourceDecorator = decorator;
    }

    /// The resource on which the verbs of this request run.
    public Resource decorated(Resource requested) {
        return resourceDecorator == null ? requested : resourceDecorator.apply(requested);
    }

    public void setCreateCheck(Runnable check) {
        createCheck = check;
    }

    public void setInfo(RequestInfo info) {
        this.info = info;
    }

    public void setUser(User user) {
        this.user = user;
    }
}
