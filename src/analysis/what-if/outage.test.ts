import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { listOutages } from "./outage.ts";

test("listOutages skips clients and undecided components", () => {
  const nodes = new Map(
    ["client", "undecided", "service"].map((kind): [string, DesignNode] => [kind, { id: kind, kind }]),
  );
  const prepared = prepareAnalysis({ ...emptyDesign(), nodes }, catalog);
  if (!prepared.ok) throw new Error(prepared.problem[0]?.message);
  expect(new Set(listOutages(prepared.value).map(({ target }) => target))).toEqual(new Set(["service"]));
});
