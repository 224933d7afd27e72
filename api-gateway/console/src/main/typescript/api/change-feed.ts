import { Observable } from "../model/observable";
import { ApiError, fieldEquals, pause } from "./client";
import { type Change, listChanges } from "./history";

const PAGE_CHANGES = 200;
const POLL_CHANGES = 1000;
const POLL_MILLIS = 2000;
/** A page can be empty although there are older changes. One step reads at most this many. */
const PAGES_PER_STEP = 10;
export const MAX_CHANGES = 5000;

/** Where older changes are read from. */
interface Cursor {
  until: string;
  token: string;
}

export interface FeedState {
  /** The newest is first. */
  changes: Change[];
  loading: boolean;
  older?: Cursor;
  error?: ApiError;
}

/** The changes up to a moment. Without a moment, it polls for new ones: they have no watch. */
export class ChangeFeed {
  readonly state: Observable<FeedState>;
  /** The revision up to which all changes were read. */
  private newest = "";
  private steps = Promise.resolve();

  constructor(
    private readonly selector: string,
    private readonly until: string,
  ) {
    const older = { until, token: "" };
    this.state = new Observable<FeedState>({ changes: [], loading: true, older });
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await (this.newest && !this.until ? this.loadNewer(signal) : this.loadOlder(signal));
      const { error } = this.state.value;
      if (error ? !error.transient : this.until) return;
      await pause(POLL_MILLIS, signal);
    }
  }

  loadOlder(signal: AbortSignal): Promise<void> {
    this.update({ loading: true });
    return this.step(() => this.readOlder(signal));
  }

  private loadNewer(signal: AbortSignal): Promise<void> {
    return this.step(async () => {
      const terms = [this.selector, fieldEquals("since", this.newest)];
      const { metadata, items = [] } = await listChanges(terms, POLL_CHANGES, "", signal);
      if (metadata.continue) {
        // More has changed than one request tells. Starting again leaves no gap.
        this.newest = "";
        this.update({ changes: [], older: { until: "", token: "" }, loading: true });
        return this.readOlder(signal);
      }
      this.newest = metadata.resourceVersion;
      if (items.length === 0) return;
      const changes = distinct([...items, ...this.state.value.changes]);
      const dropped = changes.splice(MAX_CHANGES)[0];
      this.update({ changes, ...(dropped && { older: { until: dropped.revision, token: "" } }) });
    });
  }

  private async readOlder(signal: AbortSignal): Promise<void> {
    const wanted = Math.min(MAX_CHANGES, this.state.value.changes.length + PAGE_CHANGES / 2);
    for (let pages = 0; pages < PAGES_PER_STEP; pages++) {
      const { older, changes } = this.state.value;
      if (!older || changes.length >= wanted) return;
      const terms = [this.selector, older.until && fieldEquals("until", older.until)];
      const { metadata, items = [] } = await listChanges(terms, PAGE_CHANGES, older.token, signal);
      this.newest ||= metadata.resourceVersion;
      this.update({
        changes: distinct([...changes, ...items]),
        older: metadata.continue ? { until: older.until, token: metadata.continue } : undefined,
      });
    }
  }

  /** Steps run one after the other, because each builds on the state that the last one left. */
  private step(read: () => Promise<void>): Promise<void> {
    this.steps = this.steps.then(read).then(
      () => this.update({ loading: false, error: undefined }),
      (thrown: unknown) => this.update({ loading: false, error: ApiError.of(thrown) }),
    );
    return this.steps;
  }

  private update(fields: Partial<FeedState>): void {
    this.state.set({ ...this.state.value, ...fields });
  }
}

function distinct(changes: Change[]): Change[] {
  return [...new Map(changes.map((change) => [change.metadata.name, change])).values()];
}
