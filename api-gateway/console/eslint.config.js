import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { defineConfig } from "eslint/config";
import typescript from "typescript-eslint";

const MARKUP = "/^(innerHTML|outerHTML|insertAdjacentHTML|dangerouslySetInnerHTML)$/";

/** The source files that a file imports or re-exports, including those it needs only for types. */
function importsOf(file) {
  return [...readFileSync(file, "utf8").matchAll(/(?:from |import[ (])"(\.[^"]*)"/g)]
    .flatMap(([, path]) => [".ts", ".tsx"].map((suffix) => resolve(file, "..", path + suffix)))
    .filter(existsSync);
}

const noImportCycle = {
  create: (context) => ({
    Program(node) {
      const reached = new Set([context.filename]);
      for (const file of reached) {
        for (const imported of importsOf(file)) {
          reached.add(imported);
          if (imported === context.filename) {
            context.report({ node, message: `Import cycle through ${file}` });
          }
        }
      }
    },
  }),
};

export default defineConfig(
  { ignores: ["src/main/resources"] },
  {
    files: ["**/*.{ts,tsx}"],
    extends: [typescript.configs.strictTypeChecked],
    languageOptions: {
      parserOptions: { projectService: true, jsxPragma: "h", jsxFragmentName: "Fragment" },
    },
    plugins: { leme: { rules: { "no-import-cycle": noImportCycle } } },
    rules: {
      "leme/no-import-cycle": "error",
      eqeqeq: "error",
      "max-lines": ["error", 300],
      "no-restricted-syntax": [
        "error",
        {
          selector: `:matches(Identifier, JSXIdentifier)[name=${MARKUP}]`,
          message: "Users' text must never be parsed as markup.",
        },
      ],
      "@typescript-eslint/no-confusing-void-expression": ["error", { ignoreArrowShorthand: true }],
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/no-floating-promises": [
        "error",
        { allowForKnownSafeCalls: [{ from: "package", package: "node:test", name: "test" }] },
      ],
    },
  },
);
