// Measures the table of a large cluster in Chromium, against a mock of the gateway.
import { openTab, startBrowser } from "./browser";
import { CHANGES_PER_SECOND, PODS, startMockGateway } from "./mock-gateway";

const [origin, browser] = await Promise.all([startMockGateway(), startBrowser()]);
const problems: string[] = [];
const page = await openTab(browser, origin, problems);

/** The time since the navigation began, in the first frame in which an element has the text. */
async function shown(selector: string, text: string): Promise<number> {
  const time = await page.waitForFunction(
    ([selector, text]) =>
      document.querySelector(selector)?.textContent.includes(text) ? performance.now() : 0,
    [selector, text] as const,
  );
  return time.jsonValue();
}

/** Does an action once a frame. Returns the times from each action until its frame is drawn. */
function timeFrames(action: "type" | "scroll" | "sort", count: number): Promise<number[]> {
  return page.evaluate(
    async ([action, count]) => {
      const filter = document.querySelector<HTMLInputElement>("#filter");
      const grid = document.querySelector("[role=grid]");
      const headers = document.querySelectorAll<HTMLElement>(".header button");
      if (!filter || !grid) throw new Error("the table is missing");
      const times = [];
      for (let step = 1; step <= count; step++) {
        const start = performance.now();
        if (action === "scroll") grid.scrollTop += 100;
        else if (action === "sort") headers[step % headers.length]?.click();
        else {
          filter.value = "app-42 running".slice(0, step % 15);
          filter.dispatchEvent(new Event("input"));
        }
        await new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn)));
        times.push(performance.now() - start);
      }
      return times;
    },
    [action, count] as const,
  );
}

function report(name: string, times: number[]): void {
  const sorted = times.toSorted((a, b) => a - b);
  const at = (rank: number) => sorted[Math.ceil(rank * sorted.length) - 1]?.toFixed(0) ?? "";
  console.log(`${name}: median ${at(0.5)} ms, p95 ${at(0.95)} ms, of ${times.length}`);
}

try {
  await page.goto(`${origin}/console/#token=token`, { waitUntil: "commit" });
  console.log(`${PODS} pods, ${CHANGES_PER_SECOND} changes a second`);
  console.log(`first rows: ${(await shown("[role=rowgroup]", "Running")).toFixed(0)} ms`);
  console.log(`all rows: ${(await shown("#count", "50,000 objects")).toFixed(0)} ms`);
  await shown("footer", "Live");
  report("keystroke in the filter", await timeFrames("type", 60));
  report("frame while scrolling", await timeFrames("scroll", 300));
  const gaps = await page.evaluate(() => {
    const bottom = (selector: string) =>
      document.querySelector(selector)?.getBoundingClientRect().bottom ?? 0;
    return bottom("[role=rowgroup] > :last-child") < bottom("[role=grid]");
  });
  if (gaps) problems.push("the rows do not fill the table after scrolling");
  report("sort by another column", await timeFrames("sort", 12));
  if (problems.length > 0) throw new Error(problems.join("\n"));
} finally {
  await browser.close();
}
