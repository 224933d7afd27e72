import { Fragment, h } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { ApiError } from "../api/client";
import type { Change } from "../api/history";
import { IncompleteUndo, sendUndo, type TriedUndo, tryUndo } from "../api/undo";
import { useLoaded } from "../ui/hooks";
import { Pending } from "../ui/notices";
import { Differences, ObjectName } from "./change-parts";

const EFFECTS: Record<string, { sentence: string; button: string }> = {
  PATCH: { sentence: "This changes", button: "Undo the change" },
  PUT: { sentence: "This changes", button: "Undo the change" },
  DELETE: { sentence: "This deletes", button: "Delete the object" },
  POST: { sentence: "This creates again", button: "Create the object" },
};

/** Shows what an undo would do, and sends its request only when the user confirms. */
export function UndoDialog(props: { change: Change; onClose: (done: boolean) => void }) {
  const { name } = props.change.metadata;
  const dialog = useRef<HTMLDialogElement>(null);
  const [attempt, setAttempt] = useState(0);
  const [sending, setSending] = useState(false);
  const [failure, setFailure] = useState("");
  const tried = useLoaded(`${name} ${attempt}`, (signal) => tryUndo(name, signal));
  const plan = tried.value?.plan;
  const request = tried.value?.refusal === undefined ? plan?.request : undefined;
  const risky = request?.method === "DELETE" || Boolean(plan?.conflicts?.length) || plan?.risky;
  const [acceptedPlan, setAcceptedPlan] = useState<typeof plan>();
  const blocked = sending || (plan?.risky === true && acceptedPlan !== plan);
  useLayoutEffect(() => dialog.current?.showModal(), []);

  async function confirm() {
    if (!plan || blocked) return;
    setSending(true);
    try {
      await sendUndo(name, plan);
      dialog.current?.close("done");
    } catch (thrown) {
      setFailure(
        thrown instanceof IncompleteUndo ? thrown.message : failureText(ApiError.of(thrown)),
      );
      setAttempt(attempt + 1);
      setSending(false);
    }
  }

  return (
    <dialog
      ref={dialog}
      aria-labelledby="undo-title"
      onCancel={(event) => sending && event.preventDefault()}
      onClose={(event) => props.onClose(event.currentTarget.returnValue === "done")}
    >
      <h2 id="undo-title">Undo the change at revision {props.change.revision}?</h2>
      <div class="dialog-body">
        {failure && (
          <p class="callout bad" role="alert">
            {failure}
          </p>
        )}
        {tried.value ? <Preview {...tried.value} {...props} /> : <Pending error={tried.error} />}
        {request && plan?.risky && (
          <label>
            <input
              type="checkbox"
              checked={acceptedPlan === plan}
              onChange={(event) => setAcceptedPlan(event.currentTarget.checked ? plan : undefined)}
            />{" "}
            Go ahead, although this may do harm that can't be undone
          </label>
        )}
      </div>
      <div class="actions">
        <button autofocus disabled={sending} onClick={() => dialog.current?.close()}>
          Cancel
        </button>
        {request && (
          <button
            class={risky ? "danger" : "primary"}
            aria-disabled={blocked}
            onClick={() => void confirm()}
          >
            {EFFECTS[request.method]?.button ?? "Undo"}
          </button>
        )}
      </div>
    </dialog>
  );
}

function failureText({ status, message }: ApiError): string {
  if (status === 409) return "Something has changed meanwhile. Check the new preview.";
  if (status === 0) return "No answer came, so the undo may have happened. Check the new preview.";
  return message;
}

function Preview({ plan, refusal, warnings, change }: TriedUndo & { change: Change }) {
  return (
    <>
      {plan.request && (
        <p>
          {EFFECTS[plan.request.method]?.sentence} <ObjectName object={change.object} />
          {plan.request.method === "DELETE" && ", and with it the objects that it owns"}.
        </p>
      )}
      <Differences {...plan} />
      {refusal !== undefined && (
        <p class="callout bad" role="alert">
          The server refuses the undo: {refusal}
        </p>
      )}
      {[...(plan.warnings ?? []), ...warnings].map((warning) => (
        <p class="callout warn">{warning}</p>
      ))}
      {plan.conflicts?.length ? (
        <>
          <p class="callout warn">These later changes are lost as well.</p>
          <Differences differences={plan.conflicts} />
        </>
      ) : null}
    </>
  );
}
