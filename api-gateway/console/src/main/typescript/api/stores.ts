import { json } from "./client";
import { HISTORY_API } from "./kinds";

/** Counters since the start of the gateway. The buckets are cumulative. */
export interface Calls {
  count: number;
  failed: number;
  buckets: number[];
}

export interface Member {
  id: string;
  name?: string;
  clientURLs?: string[];
  learner?: boolean;
  status?: {
    version: string;
    revision: string;
    term: number;
    sizeBytes: number;
    errors?: string[];
  };
}

export interface Store {
  metadata: { name: string };
  time: string;
  revision?: string;
  leader?: string;
  sizeBytes?: number;
  members?: Member[];
  errors?: string[];
  calls: { since: string; bucketSeconds: number[]; reads: Calls; writes: Calls };
}

export interface Rate {
  perSecond: number;
  bytesPerSecond: number;
}

export interface Ranking {
  prefixes?: (Rate & { prefix: string })[];
  clients?: (Rate & { user?: string; client?: string; address?: string })[];
}

export interface Top {
  prefix: string;
  writes?: Ranking;
  reads?: Ranking;
  watches?: Ranking;
  gateway?: { reads?: Ranking; watches?: Ranking };
  space?: {
    complete: boolean;
    sampled: boolean;
    prefixes?: { prefix: string; keys: number; bytes: number; historyBytes: number }[];
  };
  warnings?: string[];
}

export async function listStores(signal: AbortSignal): Promise<Store[]> {
  return (await json<{ items: Store[] }>(`${HISTORY_API}/stores`, { signal })).items;
}

export function getTop(store: string, sort: "count" | "bytes", signal: AbortSignal): Promise<Top> {
  const path = `${HISTORY_API}/stores/${encodeURIComponent(store)}/top?limit=8&sort=${sort}`;
  return json<Top>(path, { signal });
}
