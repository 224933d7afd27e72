import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { ApiError, backoffMillis, pause } from "../api/client";
import type { Observable } from "../model/observable";

export function useObservable<T>(observable: Observable<T>): T {
  const [, setRendered] = useState({});
  const { value } = observable;
  useLayoutEffect(() => {
    if (observable.value !== value) setRendered({});
    return observable.subscribe(() => setRendered({}));
  }, [observable]);
  return value;
}

/** Runs a task until the component is removed or one of the inputs changes. */
export function useTask(task: (signal: AbortSignal) => Promise<void>, inputs: unknown[]): void {
  useLayoutEffect(() => {
    const controller = new AbortController();
    void task(controller.signal);
    return () => controller.abort();
  }, inputs);
}

/** Both are missing while it loads. After a transient error the last value stays. */
export interface Loaded<T> {
  value?: T;
  error?: ApiError;
}

/**
 * Loads a value, and tries again after transient errors.
 *
 * @param key names what is loaded; a value is never shown for another key
 * @param version loads again when it changes
 * @param everyMillis loads again after this pause, while the tab is visible
 */
export function useLoaded<T>(
  key: string,
  load: (signal: AbortSignal) => Promise<T>,
  { version, everyMillis }: { version?: unknown; everyMillis?: number } = {},
): Loaded<T> {
  const [state, setState] = useState<Loaded<T> & { key: string }>({ key });
  const latest = useRef(load);
  latest.current = load;
  useTask(
    async (signal) => {
      const wanted = () => !signal.aborted;
      for (let failures = 0; wanted();) {
        try {
          const value = await latest.current(signal);
          if (wanted()) setState({ key, value });
          failures = 0;
        } catch (thrown) {
          if (!wanted()) return;
          const error = ApiError.of(thrown);
          setState((old) => ({ ...(error.transient && old.key === key && old), key, error }));
          if (!error.transient) return;
          failures++;
        }
        const millis = failures > 0 ? backoffMillis(failures) : everyMillis;
        if (millis === undefined) return;
        do await pause(Math.max(millis, 250), signal);
        while (document.hidden && wanted());
      }
    },
    [key, version],
  );
  return state.key === key ? state : {};
}

/** The time, renewed every second. */
export function useNow(): number {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1000);
    return () => clearInterval(timer);
  }, []);
  return now;
}
