import assert from "node:assert/strict";
import { test } from "node:test";
import { diff, displayed } from "../../main/typescript/model/values";

const value = (bytes: string, size = bytes.length) => ({ base64: btoa(bytes), size });
const changes = (before: string[], after: string[]) =>
  diff(value(before.join("\n")), value(after.join("\n"))).map(
    ({ sign, lines }) => sign + lines.join(""),
  );

test("JSON is indented without a change of its numbers and strings", () => {
  assert.equal(
    displayed(value('{"a, \\"b":[9007199254740993, {}]}')),
    '{\n  "a, \\"b": [\n    9007199254740993,\n    {}\n  ]\n}',
  );
});

test("half a character is binary, unless the value was cut there", () => {
  assert.match(displayed(value("a\xc3")), /^0000 +61 c3 +a\.$/);
  assert.equal(displayed(value("a\xc3", 3)), "a");
});

test("a diff has the lines that differ and two on each side", () => {
  assert.deepEqual(changes("abcdXefghijk".split(""), "abcdefghijYk".split("")), [
    " ⋯cd",
    "-X",
    " ef⋯ij",
    "+Y",
    " k",
  ]);
  assert.deepEqual(changes(["a"], ["a"]), []);
});

test("values with too many lines to compare are replaced as a whole", () => {
  const lines = Array.from({ length: 2000 }, (_, index) => String(index));
  const rotated = [...lines.slice(1000), ...lines.slice(0, 999), "end"];
  const signs = changes(lines, ["start", ...rotated]).map((hunk) => hunk[0]);
  assert.deepEqual(signs, ["-", "+"]);
});
