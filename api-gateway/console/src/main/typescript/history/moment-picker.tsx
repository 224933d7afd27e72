import { h } from "preact";
import { useEffect, useState } from "preact/hooks";
import { getMoment, type Moment } from "../api/history";
import { formatTime, parseMoment } from "../model/time";
import { useLoaded } from "../ui/hooks";
import { amend, navigate } from "../ui/navigation";

/** The moment follows the slider when that has rested this long. */
const REST_MILLIS = 150;

interface Props {
  label: string;
  field: "at" | "from";
  /** The name of a moment, or empty for the end of the history that the field defaults to. */
  value: string;
  oldest: Moment;
  newest: Moment;
}

/** A slider over the revisions that are kept, and a field for a time. */
export function MomentPicker({ label, field, value, oldest, newest }: Props) {
  const [endName, end] = field === "at" ? ["now", newest] : ["oldest", oldest];
  const located = useLoaded(value, async (signal) =>
    value ? getMoment(value, signal) : undefined,
  );
  const moment = value ? located.value : end;
  const [slid, setSlid] = useState<string>();
  const [typed, setTyped] = useState<string>();

  useEffect(() => {
    if (slid === undefined) return;
    const name = slid === end.revision ? "" : slid;
    const timer = setTimeout(() => {
      amend({ [field]: name });
      setSlid(undefined);
    }, REST_MILLIS);
    return () => clearTimeout(timer);
  }, [slid]);

  function choose(input: HTMLInputElement) {
    const name = parseMoment(input.value || endName);
    input.setCustomValidity(name ? "" : "Type 14:05, 2026-12-26 14:05, 10m or a revision.");
    if (!input.reportValidity() || !name) return;
    setTyped(undefined);
    navigate({ [field]: name === endName ? "" : name });
  }

  const revision = slid ?? moment?.revision ?? (/^\d+$/.test(value) ? value : undefined);
  const time = moment?.time && formatTime(moment.time);
  return (
    <div class="picker" role="group" aria-label={label}>
      <label>
        <span>{label}</span>
        <input
          value={typed ?? (value ? (time ?? value) : endName)}
          title="A time (14:05), a duration ago (10m) or a revision"
          autocomplete="off"
          spellcheck={false}
          onInput={(event) => setTyped(event.currentTarget.value)}
          onBlur={() => setTyped(undefined)}
          onKeyDown={(event) => {
            if (event.key === "Enter" && typed !== undefined) choose(event.currentTarget);
          }}
        />
      </label>
      <div class="slider">
        <input
          type="range"
          aria-label={`${label}, as a revision`}
          aria-valuetext={`revision ${revision ?? "unknown"}, ${time ?? "no time"}`}
          min={oldest.revision}
          max={newest.revision}
          value={revision ?? oldest.revision}
          onInput={(event) => setSlid(event.currentTarget.value)}
        />
        <small>
          History begins at {oldest.time ? formatTime(oldest.time) : `revision ${oldest.revision}`}
        </small>
      </div>
      <span class="muted revision">{revision && `revision ${revision}`}</span>
      <button aria-disabled={!value} onClick={() => navigate({ [field]: "" })}>
        {field === "at" ? "Now" : "Oldest"}
      </button>
    </div>
  );
}
