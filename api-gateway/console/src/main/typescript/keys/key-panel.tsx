import { Fragment, h } from "preact";
import { useMemo } from "preact/hooks";
import { type KeyChange, type KeyValue, storeRequest, type Value } from "../api/keys";
import { ChangeTime, ChangeType } from "../history/change-parts";
import { hashOf, type Route } from "../model/route";
import { formatBytes } from "../model/units";
import { diff, displayed, isCut } from "../model/values";
import { useLoaded } from "../ui/hooks";
import { Pending } from "../ui/notices";
import { Facts, Panel } from "../ui/panel";

/** The present value of the open key, and its versions from `route.at` back. */
export function KeyPanel({ route }: { route: Route }) {
  const { value: found, error } = useLoaded(...storeRequest("value", { key: route.open }), {
    everyMillis: 2000,
  });
  return (
    <Panel kicker="Key" title={route.open}>
      {found ? (
        <div class="panel-body">
          {found.value ? (
            <PresentValue found={found} value={found.value} />
          ) : (
            <p class="callout warn">This key does not exist now.</p>
          )}
          <h3>Versions</h3>
          <Versions route={route} revision={found.revision} />
        </div>
      ) : (
        <Pending error={error} />
      )}
    </Panel>
  );
}

export function PresentValue({ found, value }: { found: Partial<KeyValue>; value: Value }) {
  return (
    <>
      <Facts
        facts={[
          ["Size", formatBytes(value.size)],
          ["Version", found.version],
          ["Revision", found.revision],
          ["Lease", found.lease],
        ]}
      />
      {value.size > 0 && <pre class="yaml value">{displayed(value)}</pre>}
      {isCut(value) && <p class="muted">Only the first 64 KiB are shown.</p>}
    </>
  );
}

function Versions({ route, revision }: { route: Route; revision?: string }) {
  const request = storeRequest("versions", { key: route.open, from: route.at });
  const { value, error } = useLoaded(...request, { version: revision });
  const complete = value?.items.at(-1)?.type === "Added";
  return (
    <>
      {route.at && <a href={hashOf({ ...route, at: "" })}>Start at the newest version</a>}
      {value?.items.map((change) => <Version key={change.position} change={change} />) ?? (
        <Pending error={error} />
      )}
      {value?.next && <a href={hashOf({ ...route, at: value.next })}>Older versions</a>}
      {value && !value.next && !complete && value.compactRevision > 0 && (
        <p class="muted">Changes up to revision {value.compactRevision} have been compacted.</p>
      )}
    </>
  );
}

function Version({ change }: { change: KeyChange }) {
  const { before, value } = change;
  const hunks = useMemo(() => diff(before, value), [change.position]);
  const cut = [before, value].some((each) => each && isCut(each));
  return (
    <section aria-label={`Revision ${change.revision}`}>
      <h4 class="change-heading">
        {change.time && <ChangeTime change={change} />}
        <ChangeType type={change.type} />
        <KeyAuthor change={change} />
        <span class="muted">revision {change.revision}</span>
      </h4>
      {hunks.length > 0 && (
        <div class="diff value">
          {hunks.map(({ sign, lines }) => {
            const Lines = sign === "-" ? "del" : sign === "+" ? "ins" : "code";
            return <Lines>{lines.join("\n")}</Lines>;
          })}
        </div>
      )}
      {cut && <p class="muted">Only the first 64 KiB are compared.</p>}
      {!cut && value && hunks.length === 0 && (
        <p class="muted">
          {before?.base64 === value.base64 ? "The same value." : "Only its formatting differs."}
        </p>
      )}
    </section>
  );
}

/** Any writer may name any author, so the user that the store has verified comes first. */
export function KeyAuthor({ change: { storeUser, user } }: { change: KeyChange }) {
  return (
    <span>
      <span class="name">{storeUser}</span> {user && <span class="muted">for {user}</span>}
    </span>
  );
}
