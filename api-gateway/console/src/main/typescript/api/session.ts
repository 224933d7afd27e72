import { ApiError, json, pause, send, session, type Session, signInReason } from "./client";

const STORAGE_KEY = "leme.session";
/** How long a new tab waits for the others before it shows the form. Later answers count too. */
const BORROW_MILLIS = 250;

interface TabMessage {
  wanted?: true;
  offered?: Session;
  /** The token of a session that was signed out of. */
  ended?: string;
}

/** A cookie would let other sites and ports use the session, and localStorage outlasts the tabs. */
const tabs = new BroadcastChannel(STORAGE_KEY);
const tell = (message: TabMessage) => tabs.postMessage(message);
/** Aborts at this tab's first session, so that it never changes its user unasked. */
const borrowing = new AbortController();

/** Takes up the session that this tab had before a reload, and keeps and shares later ones. */
export function restoreSession(): void {
  session.subscribe(() => {
    const { value } = session;
    borrowing.abort();
    // Signing out can't revoke a pasted token, so only the tab that was given it stores it.
    if (value && (value.issued || !value.borrowed))
      sessionStorage.setItem(STORAGE_KEY, JSON.stringify(value));
    else sessionStorage.removeItem(STORAGE_KEY);
  });
  const stored = sessionStorage.getItem(STORAGE_KEY);
  if (stored) session.set(JSON.parse(stored) as Session);
  tabs.addEventListener("message", ({ data }: MessageEvent<TabMessage>) => {
    if (data.wanted && session.value) tell({ offered: session.value });
    if (data.ended && data.ended === session.value?.token) session.set(undefined);
  });
}

/** Asks the other tabs for their session, unless this one has its own. */
export async function borrowSession(): Promise<void> {
  const { signal } = borrowing;
  if (signal.aborted) return;
  const take = ({ data }: MessageEvent<TabMessage>) => {
    if (!data.offered) return;
    signInReason.set("");
    session.set({ ...data.offered, borrowed: true });
  };
  tabs.addEventListener("message", take, { signal });
  tell({ wanted: true });
  await pause(BORROW_MILLIS, signal);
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
  tell({ ended: ended?.token });
  if (!ended?.issued) return;
  try {
    await send("/console/sessions", { method: "DELETE", token: ended.token });
  } catch (thrown) {
    if (ApiError.of(thrown).status === 401) return;
    signInReason.set("This tab has forgotten the session, but the server could not end it.");
  }
}
