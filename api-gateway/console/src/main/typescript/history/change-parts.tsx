import { Fragment, h } from "preact";
import type { Change, Moment, NetChange, ObjectReference } from "../api/history";
import { shortUser, summary, userOf, valueText } from "../model/changes";
import { formatTime } from "../model/time";
import { countOf } from "../model/units";

export function ChangeTime({ change: { time, revision } }: { change: Moment }) {
  if (!time) return <span>revision {revision}</span>;
  return (
    <time dateTime={time} title={time}>
      {formatTime(time)}
    </time>
  );
}

export function ChangeType({ type }: Pick<NetChange, "type">) {
  return <span class={`badge ${type.toLowerCase()}`}>{type}</span>;
}

/** The cluster's own components are dimmed, so that the changes of people stand out. */
export function Author({ change }: { change: Change }) {
  const user = userOf(change);
  return (
    <span class={user.startsWith("system:") ? "muted" : "name"} title={user}>
      {shortUser(user)}
    </span>
  );
}

export function ObjectName({ object: { kind, namespace, name } }: { object: ObjectReference }) {
  return (
    <>
      <span class="muted">{kind}</span> {namespace && `${namespace}/`}
      <span class="name">{name}</span>
    </>
  );
}

/** Isolates the values, because two in a right-to-left script would change sides of the arrow. */
export function summaryCell(change: NetChange) {
  const parts = summary(change).split(/(?= → |, and \d+ more$)/);
  return parts.map((part) => <bdi dir="ltr">{part}</bdi>);
}

export function kickerOf({ kind, namespace }: ObjectReference): string {
  return namespace ? `${kind} in ${namespace}` : kind;
}

export function Differences(props: Pick<NetChange, "differences" | "omitted" | "unreadable">) {
  return (
    <>
      {props.unreadable && <p class="callout warn">{props.unreadable}</p>}
      <ul class="differences">
        {props.differences?.map(({ path, before, after }) => (
          <li>
            <code>{path}</code>
            {before !== undefined && <del>{valueText(before)}</del>}
            {after !== undefined && <ins>{valueText(after)}</ins>}
          </li>
        ))}
      </ul>
      {props.omitted ? <p class="muted">{countOf(props.omitted, "more difference")}</p> : null}
    </>
  );
}
