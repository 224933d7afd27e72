import { Fragment, h } from "preact";
import { useState } from "preact/hooks";
import { json } from "../api/client";
import { type Change, changePath, type NetChange } from "../api/history";
import { kindId, objectKey } from "../api/kinds";
import { hashOf, type Route } from "../model/route";
import { useLoaded } from "../ui/hooks";
import { Pending } from "../ui/notices";
import { Facts, Panel } from "../ui/panel";
import { ChangeTime, ChangeType, Differences, kickerOf } from "./change-parts";
import { UndoDialog } from "./undo-dialog";

export function ChangePanel({ route }: { route: Route }) {
  const path = changePath(route.open);
  const { value, error } = useLoaded(path, (signal) => json<Change>(path, { signal }));
  return (
    <Panel
      kicker={value ? kickerOf(value.object) : "Change"}
      title={value?.object.name ?? route.open}
    >
      <div class="panel-body">{value ? <Details change={value} /> : <Pending error={error} />}</div>
    </Panel>
  );
}

function Details({ change }: { change: Change }) {
  const [undo, setUndo] = useState<"offered" | "asked" | "done">("offered");
  const { object, author = {}, revision } = change;
  const before = String(BigInt(revision) - 1n);
  const { namespace, name } = object;
  const scope = { page: "timeline", kind: kindId(object), namespace, name } as const;
  return (
    <>
      <div class="actions">
        <button class="primary" onClick={() => setUndo("asked")}>
          Undo…
        </button>
        <a class="button" href={hashOf({ ...scope, view: "compare", from: before })}>
          Compare with now
        </a>
        <ObjectLinks change={change} before={before} after={revision} />
      </div>
      <div role="status">
        {undo === "done" && <p class="callout good">The change has been undone.</p>}
      </div>
      <Facts
        facts={[
          ["Change", <ChangeType type={change.type} />],
          ["Time", change.time && <ChangeTime change={change} />],
          ["Revision", revision],
          ["User", author.user],
          ["Store user", !author.user && author.storeUser],
          ["Impersonator", author.impersonator],
          ["Client", author.client],
          ["Verb", author.verb],
          ["Audit ID", author.auditID],
        ]}
      />
      {change.differences?.length ? <h3>Differences</h3> : null}
      <Differences {...change} />
      {undo === "asked" && (
        <UndoDialog change={change} onClose={(done) => setUndo(done ? "done" : "offered")} />
      )}
    </>
  );
}

/** Links to the object among the others of its kind, at the revisions around a change. */
export function ObjectLinks(props: { change: NetChange; before: string; after: string }) {
  const { object, type } = props.change;
  const [kind, namespace, open] = [kindId(object), object.namespace, objectKey(object)];
  const link = (label: string, at: string) => (
    <a
      class="button"
      href={hashOf({ page: "timeline", view: "objects", kind, namespace, open, at })}
    >
      {label}
    </a>
  );
  return (
    <>
      {type !== "Added" && link("Before", props.before)}
      {type !== "Deleted" && link("After", props.after)}
    </>
  );
}
