import { SERVER } from "../model/backend";
import { Observable } from "../model/observable";

export interface Session {
  token: string;
  user: string;
  /** Whether the gateway issued the token for a link, and so can revoke it. */
  issued: boolean;
  /** Whether it comes from another tab. */
  borrowed?: boolean;
}

export const session = new Observable<Session | undefined>(undefined);

/** Why the user has to sign in, if there is more to say than that. */
export const signInReason = new Observable("");

/** False from a request that did not reach the gateway until the next one that does. */
export const connected = new Observable(true);

export class ApiError extends Error {
  /** The status is 0 if no answer came. */
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
  }

  /** Whether the same request may succeed later. */
  get transient(): boolean {
    return [0, 429, 500, 502, 503, 504].includes(this.status);
  }

  static of(thrown: unknown): ApiError {
    if (thrown instanceof ApiError) return thrown;
    return new ApiError(0, thrown instanceof Error ? thrown.message : String(thrown));
  }
}

export interface Options {
  method?: string;
  accept?: string;
  contentType?: string;
  body?: string;
  signal?: AbortSignal;
  /** When the gateway ends the request, if not after its default of a minute. */
  timeoutSeconds?: number;
  /** In place of the session's token. */
  token?: string;
}

/** Sends a request to the gateway. Throws an `ApiError` unless it succeeds. */
export async function send(path: string, options: Options = {}): Promise<Response> {
  const token = options.token ?? session.value?.token ?? "";
  const headers = new Headers({
    Accept: options.accept ?? "application/json",
    Authorization: `Bearer ${token}`,
  });
  if (options.body) headers.set("Content-Type", options.contentType ?? "application/json");
  // A request that the gateway has not ended in time is on a dead connection.
  const timeout = AbortSignal.timeout(((options.timeoutSeconds ?? 60) + 10) * 1000);
  let response: Response;
  try {
    response = await fetch(path, {
      method: options.method,
      body: options.body,
      signal: options.signal ? AbortSignal.any([options.signal, timeout]) : timeout,
      headers,
      // A client certificate of the browser would take precedence over the token.
      credentials: "omit",
      mode: "same-origin",
      redirect: "error",
      cache: "no-store",
    });
  } catch {
    if (!options.signal?.aborted) connected.set(false);
    throw new ApiError(0, `${SERVER} does not answer.`);
  }
  connected.set(true);
  if (response.ok) return response;
  if (response.status === 401 && token === session.value?.token) {
    signInReason.set("The session has ended.");
    session.set(undefined);
  }
  throw new ApiError(response.status, await messageOf(response));
}

async function messageOf(response: Response): Promise<string> {
  const status = (await response.json().catch(() => null)) as { message?: string } | null;
  return status?.message ?? `${SERVER} answered with status ${response.status}.`;
}

export async function json<T>(path: string, options: Options = {}): Promise<T> {
  return (await (await send(path, options)).json()) as T;
}

/** Appends the parameters that are not empty. */
export function withQuery(path: string, query: Record<string, string | undefined>): string {
  const pairs = Object.entries(query).flatMap(([name, value]) =>
    value ? [`${name}=${encodeURIComponent(value)}`] : [],
  );
  if (pairs.length === 0) return path;
  return path + (path.includes("?") ? "&" : "?") + pairs.join("&");
}

/** One term of a field selector. */
export function fieldEquals(field: string, value: string): string {
  return `${field}=${value.replace(/[\\,=]/g, "\\$&")}`;
}

/** The complete lines of a stream, without the empty ones. */
export async function* lines(response: Response): AsyncGenerator<string> {
  if (!response.body) return;
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const parts = (rest + chunk.value).split("\n");
    rest = parts.pop() ?? "";
    yield* parts.filter(Boolean);
  }
}

/** Resolves after the time, or at once when the signal aborts. */
export function pause(millis: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve();
    };
    const timer = setTimeout(end, signal.aborted ? 0 : millis);
    signal.addEventListener("abort", end);
  });
}

/** The pause before the next attempt: none before the first retry, and at most 5 s. */
export function backoffMillis(failures: number): number {
  return failures <= 1 ? 0 : Math.min(5000, 125 * 2 ** failures);
}
