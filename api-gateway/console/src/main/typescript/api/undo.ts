import { ApiError, send, withQuery } from "./client";
import { changePath, type Difference } from "./history";

export interface Undo {
  /** Missing if there is nothing to undo. */
  request?: { method: string; path: string; contentType?: string; body?: unknown };
  differences?: Difference[];
  omitted?: number;
  conflicts?: Difference[];
  warnings?: string[];
}

export async function planUndo(change: string, signal: AbortSignal): Promise<Undo> {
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

export async function sendUndo(request: NonNullable<Undo["request"]>): Promise<void> {
  const { method, path, contentType, body } = request;
  const fieldManager = method === "DELETE" ? undefined : "leme-console";
  await send(withQuery(path, { fieldManager }), {
    method,
    contentType,
    body: JSON.stringify(body),
  });
}
