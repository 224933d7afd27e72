import { ApiError, json, send, session, type Session, signInReason } from "./client";

const STORAGE_KEY = "leme.session";

/** Takes up the session that this tab had before a reload, and keeps later ones. */
export function restoreSession(): void {
  const stored = sessionStorage.getItem(STORAGE_KEY);
  if (stored) session.set(JSON.parse(stored) as Session);
  session.subscribe(() => {
    if (session.value) sessionStorage.setItem(STORAGE_KEY, JSON.stringify(session.value));
    else sessionStorage.removeItem(STORAGE_KEY);
  });
}

/** Exchanges the one-time token of a link for a session. */
export function signInWithLink(token: string): Promise<void> {
  return signIn(token, "This link has been used, or has expired.", async () => {
    const answer = await json<Session>("/console/sessions", { method: "POST", token });
    return { token: answer.token, user: answer.user, issued: true };
  });
}

export function signInWithToken(token: string): Promise<void> {
  return signIn(token, "The gateway does not accept this token.", async () => {
    const review = await json<{ status: { userInfo: { username: string } } }>(
      "/apis/authentication.k8s.io/v1/selfsubjectreviews",
      {
        method: "POST",
        token,
        body: JSON.stringify({ apiVersion: "authentication.k8s.io/v1", kind: "SelfSubjectReview" }),
      },
    );
    return { token, user: review.status.userInfo.username, issued: false };
  });
}

async function signIn(token: string, refusal: string, ask: () => Promise<Session>): Promise<void> {
  try {
    if (!/^[!-~]+$/.test(token)) throw new ApiError(401, refusal);
    session.set(await ask());
    signInReason.set("");
  } catch (thrown) {
    const error = ApiError.of(thrown);
    signInReason.set(error.status === 401 ? refusal : error.message);
  }
}

export async function signOut(): Promise<void> {
  const ended = session.value;
  signInReason.set("");
  session.set(undefined);
  if (!ended?.issued) return;
  try {
    await send("/console/sessions", { method: "DELETE", token: ended.token });
  } catch (thrown) {
    if (ApiError.of(thrown).status === 401) return;
    signInReason.set("This tab has forgotten the session, but the gateway could not end it.");
  }
}
