import { ApiError, json, send, withQuery } from "./client";
import { changePath, type Difference } from "./history";

export interface Undo {
  /** Missing if there is nothing to undo. */
  request?: { method: string; path: string; contentType?: string; body?: unknown };
  differences?: Difference[];
  omitted?: number;
  conflicts?: Difference[];
  warnings?: string[];
  /** Whether a warning tells of harm that a second undo would not take back. */
  risky?: boolean;
  /** Where to post after the request, page by page, to bring back the keys of a namespace. */
  restoreKeys?: string;
}

/** The request has been sent, but not all of the plan has been carried out. */
export class IncompleteUndo extends Error {}

type UndoRequest = NonNullable<Undo["request"]>;

/** A plan, and what the server has said to it in a dry run. */
export interface TriedUndo {
  plan: Undo;
  refusal?: string;
  warnings: string[];
}

/** An object whose status changes all the time may need several. */
const MAX_ATTEMPTS = 10;

export async function tryUndo(change: string, signal: AbortSignal): Promise<TriedUndo> {
  for (let attempt = 1; ; attempt++) {
    const plan = await planUndo(change, signal);
    try {
      return { plan, warnings: plan.request ? await dryRun(plan.request) : [] };
    } catch (thrown) {
      const { status, message } = ApiError.of(thrown);
      if (status === 0 || status === 429) throw thrown;
      if (status !== 409 || attempt === MAX_ATTEMPTS)
        return { plan, refusal: message, warnings: [] };
    }
  }
}

/** Returns the server's warnings, and one for the fields that it would store otherwise. */
async function dryRun(request: UndoRequest): Promise<string[]> {
  const deletes = request.method === "DELETE";
  // A delete that has a body takes its options from there, and ignores the query.
  const body = deletes ? { ...(request.body as object), dryRun: ["All"] } : request.body;
  const response = await write({
    ...request,
    body,
    path: withQuery(request.path, { dryRun: "All" }),
  });
  const quoted = response.headers.get("Warning")?.match(/"(\\.|[^"\\])*"/g) ?? [];
  const warnings = quoted.map((text) => text.slice(1, -1).replace(/\\(.)/g, "$1"));
  return [...warnings, ...(await deviations(request, response))];
}

async function deviations(request: UndoRequest, response: Response): Promise<string[]> {
  if (request.method === "DELETE") return [];
  const fields = altered("", JSON.parse(JSON.stringify(request.body)), await response.json());
  if (fields.length === 0) return [];
  return [`the server does not store these fields as planned: ${fields.join(", ")}`];
}

/** A list counts as one field, and the server may add to it. */
function altered(path: string, sent: unknown, stored: unknown): string[] {
  if (Array.isArray(sent)) {
    const kept = (each: unknown) =>
      Array.isArray(stored) && stored.some((other) => altered(path, each, other).length === 0);
    return sent.every(kept) ? [] : [path];
  }
  if (typeof sent !== "object" || sent === null) return sent === (stored ?? null) ? [] : [path];
  const fields = (stored ?? {}) as Record<string, unknown>;
  return Object.entries(sent)
    .filter(([name]) => !["managedFields", "generation", "resourceVersion"].includes(name))
    .flatMap(([name, value]) => altered(path ? `${path}.${name}` : name, value, fields[name]));
}

async function planUndo(change: string, signal?: AbortSignal): Promise<Undo> {
  const text = await (await send(`${changePath(change)}/undo`, { signal })).text();
  return JSON.parse(text, keepLargeIntegers) as Undo;
}

/** The body is written back, so an integer of more than 53 bits must not be rounded. */
function keepLargeIntegers(_key: string, value: unknown, context?: { source: string }): unknown {
  if (!Number.isInteger(value) || Number.isSafeInteger(value)) return value;
  const { rawJSON } = JSON as { rawJSON?: (text: string) => unknown };
  if (rawJSON && context) return rawJSON(context.source);
  throw new ApiError(400, "This browser would round a number of the object. Use leme undo.");
}

/** Plans again first, because no precondition covers the other objects that a plan has checked. */
export async function sendUndo(change: string, approved: Undo): Promise<void> {
  const plan = await planUndo(change);
  if (!plan.request || JSON.stringify(plan) !== JSON.stringify(approved)) {
    throw new ApiError(409, "The plan has changed.");
  }
  const faults = await deviations(plan.request, await write(plan.request));
  try {
    if (plan.restoreKeys) await restoreKeys(plan.restoreKeys);
  } catch (thrown) {
    faults.push(`not all keys have come back: ${ApiError.of(thrown).message}`);
  }
  if (faults.length > 0) throw new IncompleteUndo(`The undo is incomplete: ${faults.join("; ")}`);
}

async function restoreKeys(path: string): Promise<void> {
  let page: { continue?: string } = {};
  do {
    page = await json(withQuery(path, { continue: page.continue }), { method: "POST" });
  } while (page.continue);
}

function write(request: UndoRequest): Promise<Response> {
  const { method, path, contentType, body } = request;
  const fieldManager = method === "DELETE" ? undefined : "leme-console";
  return send(withQuery(path, { fieldManager }), {
    method,
    contentType,
    body: JSON.stringify(body),
  });
}
