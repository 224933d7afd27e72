import { Fragment, h } from "preact";
import { fieldEquals, json, withQuery } from "../api/client";
import {
  acceptAs,
  type Discovery,
  type Kind,
  kindOfOwner,
  type LabelSelector,
  type Metadata,
  objectKey,
  type Owner,
  pathOf,
} from "../api/kinds";
import { hashOf, type Route } from "../model/route";
import { formatTime } from "../model/time";
import { useLoaded } from "../ui/hooks";
import { Status } from "../ui/notices";
import { Facts } from "../ui/panel";
import { SelectedPods } from "./selected-pods";

const MAX_OWNER_DEPTH = 5;
const MAX_EVENTS = 200;
const EVENTS = { group: "", version: "v1", resource: "events", namespaced: true };

export interface ObjectProps {
  route: Route;
  discovery: Discovery;
  kind: Kind;
  moment: string;
  /** Changes whenever the object does. */
  version: string | undefined;
}

export interface ApiObject {
  metadata: Metadata;
  spec?: { selector?: LabelSelector };
  /** Custom resources may have anything here. */
  status?: { conditions?: unknown } | null;
}

interface ApiEvent {
  metadata: Metadata;
  type?: string;
  reason?: string;
  message?: string;
  count?: number;
  lastTimestamp?: string | null;
  eventTime?: string | null;
}

type Props = ObjectProps & { object: ApiObject };

export function Overview(props: Props) {
  const { metadata, spec, status } = props.object;
  // In other groups, a selector may have another form or select other objects.
  const selector = ["apps", "batch"].includes(props.kind.group) && spec?.selector;
  const { creationTimestamp: created, deletionTimestamp: deleted } = metadata;
  // Tools such as kubectl copy the values of a Secret into its annotations.
  const masked = props.kind.id === "secrets";
  return (
    <>
      <Facts
        facts={[
          ["Created", created && formatTime(created)],
          ["Deletion", deleted && formatTime(deleted)],
          ["Owners", metadata.ownerReferences && <Owners {...props} />],
          ["Labels", metadata.labels && <Labels labels={metadata.labels} />],
        ]}
      />
      {selector && <SelectedPods {...props} selector={selector} namespace={metadata.namespace} />}
      <h3>Events</h3>
      <Events {...props} />
      {Array.isArray(status?.conditions) && <Conditions conditions={status.conditions} />}
      {metadata.annotations && <h3>Annotations</h3>}
      <ul class="entries">
        {Object.entries(metadata.annotations ?? {}).map(([name, value]) => (
          <li key={name}>
            <span class="muted">{name}</span>
            <code>{masked ? "(hidden)" : value}</code>
          </li>
        ))}
      </ul>
    </>
  );
}

function Labels({ labels }: { labels: Record<string, string> }) {
  return (
    <span class="chips">
      {Object.entries(labels).map((label) => (
        <code>{label.join("=")}</code>
      ))}
    </span>
  );
}

function Conditions({ conditions }: { conditions: unknown[] }) {
  const text = (condition: unknown, field: string) => {
    const value = (condition as Record<string, unknown> | null)?.[field];
    return typeof value === "string" ? value : "";
  };
  return (
    <>
      <h3>Conditions</h3>
      <ul class="entries">
        {conditions.map((condition) => (
          <li>
            <span>
              <span class="name">{text(condition, "type")}</span> {text(condition, "status")}
            </span>
            <span class="muted">{text(condition, "message") || text(condition, "reason")}</span>
          </li>
        ))}
      </ul>
    </>
  );
}

function Owners({ object: { metadata }, discovery: { kinds }, route, moment }: Props) {
  const own = metadata.ownerReferences ?? [];
  const { value: owners = own } = useLoaded(JSON.stringify([own, moment]), (signal) =>
    ownersOf(metadata, kinds, moment, signal),
  );
  return (
    <ul class="plain">
      {owners.map((owner) => {
        const kind = kindOfOwner(kinds, owner);
        const namespace = kind?.namespaced ? metadata.namespace : "";
        const open = objectKey({ namespace, name: owner.name });
        const href = kind && hashOf({ ...route, kind: kind.id, open, filter: "", sort: "" });
        return (
          <li>
            <span class="muted">{owner.kind}</span> <a href={href}>{owner.name}</a>
          </li>
        );
      })}
    </ul>
  );
}

/** The owners of an object, then those of its controller, and so on as far as they can be read. */
async function ownersOf(object: Metadata, kinds: Kind[], moment: string, signal: AbortSignal) {
  const owners: Owner[] = [];
  let next = object.ownerReferences ?? [];
  for (let depth = 0; depth < MAX_OWNER_DEPTH; depth++) {
    owners.push(...next);
    const controller = next.find((owner) => owner.controller);
    const kind = controller && kindOfOwner(kinds, controller);
    if (!kind) break;
    const path = pathOf(kind, { namespace: object.namespace, name: controller.name, moment });
    const accept = acceptAs("PartialObjectMetadata");
    const owner = await json<ApiObject>(path, { accept, signal }).catch(() => undefined);
    next = owner?.metadata.ownerReferences ?? [];
  }
  return owners;
}

function Events({ object: { metadata }, kind, moment, version }: Props) {
  // Kubelets give the events of a node its name as the UID.
  const fieldSelector =
    metadata.uid && kind.id !== "nodes"
      ? fieldEquals("involvedObject.uid", metadata.uid)
      : `involvedObject.kind=${kind.name},${fieldEquals("involvedObject.name", metadata.name)}`;
  const list = pathOf(EVENTS, { namespace: metadata.namespace, moment });
  const path = withQuery(list, { fieldSelector, limit: String(MAX_EVENTS) });
  const { value, error } = useLoaded(
    path,
    (signal) => json<{ items: ApiEvent[] }>(path, { signal }),
    { version, everyMillis: moment ? undefined : 5000 },
  );
  if (!value?.items.length) {
    return <p class="muted">{value ? "None." : (error?.message ?? "Loading…")}</p>;
  }
  const timeOf = (event: ApiEvent) =>
    Date.parse(event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? "");
  const newestFirst = value.items.toReversed().sort((a, b) => timeOf(b) - timeOf(a));
  return (
    <ul class="entries">
      {newestFirst.map((event) => (
        <li key={event.metadata.name}>
          <span>
            <Status tone={event.type === "Warning" ? "warn" : "idle"}>{event.reason}</Status>{" "}
            <span class="muted">
              {formatTime(timeOf(event))}
              {(event.count ?? 1) > 1 && `, ${event.count ?? 1} times`}
            </span>
          </span>
          <span>{event.message}</span>
        </li>
      ))}
    </ul>
  );
}
