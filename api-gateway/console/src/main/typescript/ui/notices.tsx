import { type ComponentChildren, h } from "preact";
import type { ApiError } from "../api/client";

/** Takes the place of content that is not there. */
export function Notice({ title, children }: { title: string; children?: ComponentChildren }) {
  return (
    <div class="notice" role="status">
      <strong>{title}</strong>
      {children && <p>{children}</p>}
    </div>
  );
}

const TITLES: Record<number, string> = {
  0: "No connection",
  403: "You may not see this",
  404: "Not found",
  410: "The history does not reach that far",
  501: "This store does not offer that",
};

/** Stands for a value that is still loading, or that could not be loaded. */
export function Pending({ error }: { error?: ApiError }) {
  if (!error) {
    return (
      <div class="notice loading" role="status">
        Loading…
      </div>
    );
  }
  return (
    <Notice title={TITLES[error.status] ?? "The request failed"}>
      {error.message}
      {error.transient && " Trying again…"}
    </Notice>
  );
}

export type Tone = "good" | "warn" | "bad" | "idle";

/** A state in words, after a dot of its colour. */
export function Status({ tone, children }: { tone: Tone; children: ComponentChildren }) {
  return <span class={`status ${tone}`}>{children}</span>;
}

/** The tone of a cell in a table of objects, if it has one. */
export function toneOf(column: string, text: string): Tone | undefined {
  if (column === "Type") return text === "Warning" ? "warn" : undefined;
  if (column !== "Status" || !text) return undefined;
  if (/Err|Fail|BackOff|Invalid|NotReady|OOM|Evicted|Lost/.test(text)) return "bad";
  if (/^(Running|Ready|Active|Bound|Available)$/.test(text)) return "good";
  return /Pending|Creating|Init|Terminating|Unknown|Disabled/.test(text) ? "warn" : "idle";
}
