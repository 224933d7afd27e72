import assert from "node:assert/strict";
import type { TestContext } from "node:test";

/** Takes the place of `fetch`. Each request waits until the test answers it. */
export class ScriptedGateway {
  private readonly requests: { url: URL; answer: (response: Response | Error) => void }[] = [];
  readonly signal: AbortSignal;

  constructor(private readonly test: TestContext) {
    const [real, controller] = [globalThis.fetch, new AbortController()];
    this.signal = controller.signal;
    test.mock.timers.enable({ apis: ["setTimeout"] });
    globalThis.fetch = (path) =>
      new Promise((resolve, reject) => {
        this.requests.push({
          url: new URL(path as string, "https://gateway.invalid"),
          answer: (response) => (response instanceof Error ? reject(response) : resolve(response)),
        });
      });
    test.after(() => {
      controller.abort();
      globalThis.fetch = real;
    });
  }

  /** Waits for the next request, checks these parameters of it, and answers. */
  async answer(query: Record<string, string | null>, response: Response | Error): Promise<void> {
    await this.until(() => this.requests.length > 0);
    const request = this.requests.shift();
    assert.ok(request);
    for (const [name, value] of Object.entries(query)) {
      assert.equal(request.url.searchParams.get(name), value, `${name} of ${request.url.href}`);
    }
    request.answer(response);
  }

  /** Lets simulated time pass until the condition holds. */
  async until(condition: () => boolean): Promise<void> {
    for (let turns = 0; !condition(); turns++) {
      assert.ok(turns < 1000, `never: ${condition.toString()}`);
      await new Promise(setImmediate);
      this.test.mock.timers.tick(100);
    }
  }
}
