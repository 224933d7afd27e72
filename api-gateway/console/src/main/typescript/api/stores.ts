import { BARE_STORE } from "../model/backend";
import { json, send } from "./client";
import { HISTORY_API } from "./kinds";

/** Counters since the start of a process. The buckets are cumulative. */
export interface Histogram {
  count: number;
  buckets: number[];
}

type Calls = Histogram & { failed: number };

export interface Member {
  id: string;
  name?: string;
  clientURLs?: string[];
  learner?: boolean;
  status?: {
    version: string;
    revision: string;
    term: number;
    appliedIndex: number;
    /** Of its log to disk. Only the console of a bare store has them. */
    syncs?: Histogram & { bucketSeconds: number[] };
    sizeBytes: number;
    errors?: string[];
  };
}

export interface Follow {
  phase: string;
  sourceEndpoints: string[];
  sourceRevision: string;
  lagSeconds: number;
  problem: string;
  /** Present while it is behind. */
  warning?: string;
}

/** What is known of a store at one time. */
export interface Reading {
  time: string;
  revision?: string;
  members?: Member[];
  follow?: Follow;
  calls?: { since: string; bucketSeconds: number[]; reads: Calls; writes: Calls };
}

export interface Store extends Reading {
  metadata: { name: string };
  leader?: string;
  sizeBytes?: number;
  quotaBytes?: number;
  errors?: string[];
  recent?: Reading[];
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

export function isFollower(store: Store): store is Store & { follow: Follow } {
  return store.follow !== undefined && store.follow.phase !== "PROMOTED";
}

export async function listStores(signal: AbortSignal, recent = false): Promise<Store[]> {
  const path = `${HISTORY_API}/stores${recent ? "?recent=true" : ""}`;
  return (await json<{ items: Store[] }>(path, { signal })).items;
}

/** Whether the store is a standby that is behind. A gateway tells that to every user. */
export async function isBehind(signal: AbortSignal): Promise<boolean> {
  if (BARE_STORE) return (await listStores(signal)).some((store) => store.follow?.warning);
  const response = await send("/api", { signal });
  await response.text();
  return response.headers.get("Warning")?.includes("behind its source") ?? false;
}

export function getTop(store: string, sort: "count" | "bytes", signal: AbortSignal): Promise<Top> {
  const path = `${HISTORY_API}/stores/${encodeURIComponent(store)}/top?limit=8&sort=${sort}`;
  return json<Top>(path, { signal });
}
