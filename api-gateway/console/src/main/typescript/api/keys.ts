import { json, withQuery } from "./client";
import type { Moment, NetChange } from "./history";

export interface Value {
  size: number;
  /** Only the beginning of a large value. */
  base64: string;
}

export interface KeyValue {
  /** Has `\xNN` for bytes that can't be shown. */
  key: string;
  revision?: string;
  version?: number;
  lease?: string;
  value?: Value;
}

/** A key, or with `count` all keys that begin with it. */
export type KeyRow = KeyValue & { count?: number };

export type KeyChange = KeyValue &
  Moment & {
    position: string;
    type: NetChange["type"];
    /** As the store has authenticated it. */
    storeUser?: string;
    /** For whom that user claims to have written. */
    user?: string;
    before?: Value;
  };

export interface KeyPage<T> {
  items: T[];
  /** The `from` of the next page. */
  next?: string;
  /** Whether the user may read only parts of the prefix. */
  partial?: boolean;
}

interface Answers {
  keys: KeyPage<KeyRow> & { count: number };
  changes: KeyPage<KeyChange>;
  deletions: KeyPage<KeyChange>;
  value: Partial<KeyValue>;
  versions: KeyPage<KeyChange> & { compactRevision: number };
}

/** A request to the API of a bare store, as the first two arguments of `useLoaded`. */
export function storeRequest<Name extends keyof Answers>(
  name: Name,
  query: Record<string, string>,
) {
  const path = withQuery(`/store/${name}`, query);
  return [path, (signal: AbortSignal) => json<Answers[Name]>(path, { signal })] as const;
}
