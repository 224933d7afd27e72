import assert from "node:assert/strict";
import { test } from "node:test";
import { type Change, changeSelector } from "../../main/typescript/api/history";
import { pathOf, selectorText } from "../../main/typescript/api/kinds";
import type { Store } from "../../main/typescript/api/stores";
import { changeRow, foldHeartbeats, summary, valueText } from "../../main/typescript/model/changes";
import { printable } from "../../main/typescript/model/printable";
import { hashOf, parseRoute } from "../../main/typescript/model/route";
import { filtered, type Row, RowOrder, sortKey } from "../../main/typescript/model/rows";
import { sampleBetween, samplesOf } from "../../main/typescript/model/samples";
import { formatAge, parseMoment } from "../../main/typescript/model/time";
import { formatBytes, formatSeconds } from "../../main/typescript/model/units";
import { withoutManagedFields } from "../../main/typescript/model/yaml";

const ROLES = {
  group: "rbac.authorization.k8s.io",
  version: "v1",
  resource: "roles",
  namespaced: true,
};

function change(name: string, fields: Partial<Change> = {}): Change {
  const object = { kind: "Lease", resource: "leases", name: "a" };
  return { metadata: { name }, revision: name, type: "Modified", object, ...fields };
}

test("a route survives the address, whatever its text", () => {
  const route = { ...parseRoute("#/timeline"), filter: "a=b&c #d+e%", open: "shop/<b>?" };
  assert.deepEqual(parseRoute(hashOf(route)), route);
  assert.equal(parseRoute("#/nowhere?%=%").page, "cluster");
});

test("a name can't change a path or a selector", () => {
  assert.equal(
    pathOf(ROLES, { namespace: "a", name: "b?c#", moment: "7" }),
    "/apis/history.leme.io/v1alpha1/moments/7/objects" +
      "/apis/rbac.authorization.k8s.io/v1/namespaces/a/roles/b%3Fc%23",
  );
  assert.equal(changeSelector({ namespace: "", name: "a,b=\\" }, true), "object.name=a\\,b\\=\\\\");
});

test("a filter wants all its words, and none after an exclamation mark", () => {
  const items = [{ text: "web running" }, { text: "web pending" }, { text: "db pending" }];
  assert.deepEqual(filtered(items, " WEB  !running"), [{ text: "web pending" }]);
  assert.equal(filtered(items, "!"), items);
});

test("numbers and durations sort by their values", () => {
  assert.ok(sortKey("web-9") < sortKey("Web-10"));
  assert.ok(sortKey("119s") < sortKey("2m5s"));
});

test("an order follows rows that are added, replaced and removed", () => {
  const rows = new Map<string, Row>();
  let serial = 0;
  const put = (key: string, text: string) =>
    rows.set(key, {
      key,
      text,
      serial: serial++,
      cells: [],
      createdMillis: 0,
      resourceVersion: "",
    });
  const order = new RowOrder(({ text }) => text, true);
  const keys = () => order.sorted(rows).map(({ key }) => key);
  put("a", "1");
  put("b", "3");
  put("c", "2");
  assert.deepEqual(keys(), ["b", "c", "a"]);
  put("a", "4");
  put("d", "0");
  rows.delete("c");
  assert.deepEqual(keys(), ["a", "b", "d"]);
});

test("moments are read as people type them", () => {
  const now = new Date(2026, 11, 26, 14, 10);
  const local = (day: number, hour: number, minute: number) =>
    new Date(2026, 11, day, hour, minute).toISOString();
  assert.equal(parseMoment("9:05", now), local(26, 9, 5));
  assert.equal(parseMoment("23:00", now), local(25, 23, 0));
  assert.equal(parseMoment("1h5m ago", now), local(26, 13, 5));
  assert.equal(parseMoment("2026-12-24 08:00:00", now), local(24, 8, 0));
  assert.equal(parseMoment(" 1042 ", now), "1042");
  for (const wrong of ["", "soon", "25:61", "9999999999y"]) {
    assert.equal(parseMoment(wrong, now), undefined);
  }
});

test("ages, sizes and latencies are short", () => {
  assert.deepEqual([-5, 119_000, 120_000, 7_200_000].map(formatAge), ["0s", "119s", "2m", "2h"]);
  assert.deepEqual([0, 1023, 1536].map(formatBytes), ["0 B", "1,023 B", "1.5 KiB"]);
  assert.deepEqual([0.00025, 2].map(formatSeconds), ["0.25 ms", "2 s"]);
});

test("a run of heartbeats is one row until it is unfolded", () => {
  const rows = [true, true, false, true].map((heartbeat, index) =>
    changeRow(change(String(4 - index), { heartbeat })),
  );
  const shown = (...unfolded: string[]) =>
    foldHeartbeats(rows, new Set(unfolded)).map(({ key, folded }) => `${key}x${folded ?? 1}`);
  assert.deepEqual(shown(), ["3x2", "2x1", "1x1"]);
  assert.deepEqual(shown("3"), ["4x1", "3x1", "2x1", "1x1"]);
});

test("a summary prefers a field of the spec, and counts the others", () => {
  const differences = [{ path: "metadata.name" }, { path: "spec.selector[a.b/c]", after: "x" }];
  assert.equal(
    summary(change("1", { differences, omitted: 2 })),
    "selector[a.b/c]: none → x, and 3 more",
  );
  assert.deepEqual([1, "1", "", "web"].map(valueText), ["1", '"1"', '""', "web"]);
});

test("the filter of the history searches old, new and nested values as they are shown", () => {
  const differences = [
    { path: "image", before: "Web:1", after: "web:2\u202e" },
    { path: "ports", after: [{ port: 8080 }] },
  ];
  const rows = [changeRow(change("1", { differences }))];
  assert.deepEqual(filtered(rows, "web:1 web:2\\u202e 8080 !undefined"), rows);
  assert.deepEqual(filtered(rows, "web:3"), []);
});

test("only characters that are invisible or reorder text are escaped", () => {
  const units = "202e 2066 200f 061c 200b feff 00ad 2028 001b 000d 0085 3164 fe0f db40 dc41 d800";
  const escaped = units.replace(/^| /g, "\\u");
  assert.equal(printable(JSON.parse(`"${escaped}"`) as string), escaped);
  assert.equal(printable("é אב 漢\t😀\n"), "é אב 漢\t😀\n");
});

test("only the managed fields of the metadata are left out of YAML", () => {
  const other = "data:\n  managedFields:\n  - kept\n";
  const managed = "  managedFields:\n  - manager: kubectl\n    operation: Update\n";
  const yaml = (fields: string) => `${other}metadata:\n${fields}  name: a\n`;
  assert.equal(withoutManagedFields(yaml(managed)), yaml(""));
});

test("rates and quantiles come from the difference of two readings", () => {
  const reading = (second: number, count: number, buckets: number[], since = "start"): Store => ({
    metadata: { name: "main" },
    time: new Date(second * 1000).toISOString(),
    revision: String(count),
    calls: {
      since,
      bucketSeconds: [1, 2],
      reads: { count: 0, failed: 0, buckets: [0, 0] },
      writes: { count, failed: 0, buckets },
    },
  });
  const before = reading(0, 100, [100, 100]);
  const sample = sampleBetween(before, reading(2, 200, [125, 175]));
  assert.deepEqual(
    [sample.revisions, sample.writes, sample.writeMedian, sample.writeP99, sample.readMedian],
    [50, 50, 1.5, 2, null],
  );
  assert.equal(sampleBetween(before, reading(2, 200, [0, 0], "restart")).writes, null);
});

test("a long interval is drawn from the start of the plot", () => {
  const reading = (second: number, revision: string) => ({
    time: new Date(second * 1000).toISOString(),
    revision,
  });
  const samples = samplesOf([
    reading(1001, "2005"),
    reading(0, "0"),
    reading(1000, "2000"),
    reading(1000.1, "2004"),
  ]);
  assert.deepEqual(
    samples.map(({ seconds, revisions }) => [seconds, revisions].join()),
    ["701,2", "1000,2", "1001,5"],
  );
});

test("a label selector is written with all of its operators", () => {
  const matchExpressions = [
    { key: "b", operator: "NotIn", values: ["1", "2"] },
    { key: "c", operator: "Exists" },
    { key: "d", operator: "DoesNotExist" },
  ];
  assert.equal(
    selectorText({ matchLabels: { a: "1" }, matchExpressions }),
    "a=1,b notin (1,2),c,!d",
  );
});
