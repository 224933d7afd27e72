import { Fragment, h } from "preact";
import { json, withQuery } from "../api/client";
import { acceptAs, type LabelSelector, objectKey, pathOf, selectorText } from "../api/kinds";
import type { Table } from "../api/live-table";
import { hashOf, type Route } from "../model/route";
import { useLoaded } from "../ui/hooks";
import { Status, toneOf } from "../ui/notices";

const MAX_PODS = 50;
const PODS = { group: "", version: "v1", resource: "pods", namespaced: true };

/** The pods that the selector of a workload matches. */
export function SelectedPods(props: {
  route: Route;
  selector: LabelSelector;
  namespace?: string;
  moment: string;
}) {
  const query = { labelSelector: selectorText(props.selector), limit: String(MAX_PODS) };
  const path = withQuery(pathOf(PODS, props), query);
  const { value, error } = useLoaded(
    path,
    (signal) => json<Table>(path, { accept: acceptAs("Table"), signal }),
    { everyMillis: props.moment ? undefined : 2000 },
  );
  const columns = value?.columnDefinitions?.map(({ name }) => name) ?? [];
  const more = value?.metadata.continue;
  return (
    <>
      <h3>Pods</h3>
      <ul class="pods" aria-label="Pods">
        {value?.rows?.map(({ cells, object: { metadata } }) => {
          const cell = (name: string) => String(cells[columns.indexOf(name)]);
          const open = objectKey(metadata);
          return (
            <li key={open}>
              <a href={hashOf({ ...props.route, kind: "pods", open, filter: "", sort: "" })}>
                {metadata.name}
              </a>
              <Status tone={toneOf("Status", cell("Status")) ?? "idle"}>{cell("Status")}</Status>
              <span class="muted">{cell("Ready")}</span>
            </li>
          );
        })}
      </ul>
      {more && <p class="muted">There may be more.</p>}
      {!more && !value?.rows?.length && (
        <p class="muted">{value ? "None." : (error?.message ?? "Loading…")}</p>
      )}
    </>
  );
}
