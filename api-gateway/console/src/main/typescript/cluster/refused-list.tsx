import { h } from "preact";
import { useLayoutEffect } from "preact/hooks";
import type { ApiError } from "../api/client";
import type { Kind } from "../api/kinds";
import { findListable } from "../api/rights";
import type { Route } from "../model/route";
import { useLoaded } from "../ui/hooks";
import { amend } from "../ui/navigation";
import { Notice, Pending } from "../ui/notices";

/** Leads from a refused list to an allowed one. A namespace or kind that the user chose stays. */
export function RefusedList(props: { route: Route; kind: Kind; kinds: Kind[]; refusal: ApiError }) {
  const { route, kind } = props;
  const others = route.kind ? [] : props.kinds.filter(({ namespaced }) => namespaced);
  const { value: found, error } = useLoaded(`${route.kind} ${route.namespace}`, (signal) =>
    findListable([kind, ...others], route.namespace, signal),
  );
  useLayoutEffect(() => {
    if (!found) return;
    const { id } = found.kind;
    amend({ namespace: found.namespace, kind: id === kind.id ? route.kind : id });
  }, [found]);
  if (found === undefined && !error) return <Pending />;
  if (route.namespace) return <Pending error={props.refusal} />;
  return (
    <Notice title="Choose a namespace">
      You may not list the {kind.resource} of all namespaces. Name one of yours above.
    </Notice>
  );
}
