import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { templates } from "#src/io/templates/templates.ts";
import { isCallable } from "./node-creation.ts";

/** Maximum next-component suggestions stored per type. The UI shows five, with already called types last. */
const maxSuccessors = 6;

interface TemplateFile {
  readonly nodes: readonly { readonly id: string; readonly kind: string }[];
  readonly edges?: readonly { readonly source: string; readonly target: string; readonly drawnOnly?: boolean }[];
}

test("the successor table matches the templates (update it with `npx vitest run src/editor/shared/components/successors-by-kind.test.ts -u`)", async () => {
  const successors = new Map<string, Map<string, number>>();
  let edgeCount = 0;
  for (const template of templates) {
    const { nodes, edges = [] }: TemplateFile = JSON.parse(await template.load());
    const kinds = new Map(nodes.map(({ id, kind }) => [id, kind]));
    for (const { source, target, drawnOnly } of edges) {
      if (drawnOnly === true) continue;
      edgeCount += 1;
      const sourceKind = kinds.get(source) ?? "";
      const targetKind = kinds.get(target) ?? "";
      if (!catalog.has(sourceKind) || !isCallable(targetKind)) continue;
      const counts = successors.get(sourceKind) ?? new Map<string, number>();
      successors.set(sourceKind, counts.set(targetKind, (counts.get(targetKind) ?? 0) + 1));
    }
  }
  const byName = ([first]: [string, unknown], [second]: [string, unknown]) => (first < second ? -1 : 1);
  const lines = [...successors].sort(byName).map(([kind, counts]) => {
    // A tie goes to the type that the caller is named after, such as a shard router's shard.
    const scoreOf = ([successor, count]: [string, number]) => count + (kind.startsWith(`${successor}-`) ? 0.5 : 0);
    const sorted = [...counts].sort(byName).sort((first, second) => scoreOf(second) - scoreOf(first));
    const key = /^\w+$/.test(kind) ? kind : `"${kind}"`;
    const kinds = sorted.slice(0, maxSuccessors).map(([successor]) => successor);
    return `  ${key}: "${kinds.join(" ")}",`;
  });
  const source = [
    "/**",
    ` * Maps each node kind to the kinds that it most often calls, most frequent first. Generated from ${edgeCount} template edges`,
    " * by `src/editor/shared/components/successors-by-kind.test.ts`.",
    " */",
    "export const successorsByKind: Readonly<Record<string, string>> = {",
    ...lines,
    "};",
    "",
  ].join("\n");
  await expect(source).toMatchFileSnapshot("./successors-by-kind.ts");
});
