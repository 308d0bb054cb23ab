import { describe, expect, it } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { seededRandom } from "#src/core/util/random.ts";
import { edgeRatesOf } from "../support/io/edge-rates.ts";
import { applyTextSyntax } from "../support/io/text-syntax.ts";

function run<Args>(design: Design, command: Command<Args>, args: NoInfer<Args>): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return finishEdit(design, outcome.value);
}

const page = (topology: string, targets: readonly string[]): Design =>
  applyTextSyntax(`app (client); ${topology}
journey Save: writes 100/s { app -> account }
journey Page: reads 10/s { ${targets.map((id) => `app -> ${id}`).join("; ")} }`).design;

describe.each([
  "app -> gateway -> account, news, quote, tax",
  "app -> edge (load balancer) -> gateway -> account, news, quote, tax",
  "app -> edge (load balancer) -> account, news, quote, tax",
  "app -> nginx -> gateway -> account, news, quote, tax",
  "app -> nginx -> account, news, quote, tax",
  "app -> gateway -> account, news, quote, tax; gateway -> auth: x1",
  "app -> edge (load balancer) -> news, gateway; gateway -> account, quote, tax",
  "app -> gateway -> account, news, quote, inner (load balancer); inner -> tax",
])("a page in %s", (topology) => {
  describe.each([1, 4, 6])("with seed %i", (seed) => {
    const [random, pool] = [seededRandom(seed), ["news", "quote", "tax"]];
    const targets = Array.from({ length: 2 + (seed % 2) }).flatMap(() => pool.splice(random.below(pool.length), 1));
    const design = page(topology, targets);
    const edgeTo = (id = "") => [...design.edges.values()].find(({ target }) => target === id);

    it.each(targets)("loses only its call to %s if that service is cut off", (target) => {
      const id = edgeTo(target)?.id ?? "";
      const expected = edgeRatesOf(
        page(
          topology,
          targets.filter((other) => other !== target),
        ),
      );
      for (const edited of [
        run(design, removeItems, { ids: [target] }),
        run(design, removeItems, { ids: [id] }),
        run(design, setDrawnOnly, { id, drawnOnly: true, kinds }),
      ])
        expect(edgeRatesOf(edited)).toEqual(expected);
    });

    it("makes all its calls if the client is reconnected", () => {
      for (const edge of [...design.edges.values()].filter(({ source }) => source === "app"))
        expect(edgeRatesOf(run(run(design, removeItems, { ids: [edge.id] }), addEdge, { edge }))).toEqual(
          edgeRatesOf(design),
        );
    });
  });
});

const balanced = page("app -> lb -> gateway -> account, news, quote", ["quote", "news"]);

it.each(["app -> gateway", "app -> nginx -> gateway"])(
  "keeps a page's calls if %s replaces a load balancer",
  (text) => {
    const design = run(balanced, removeItems, { ids: ["load-balancer"] });
    const rates = edgeRatesOf(finishEdit(design, applyTextSyntax(text, { design }).design));
    expect(rates).toMatchObject({ "gateway>account": 100, "gateway>news": 10, "gateway>quote": 10 });
  },
);

it.each([
  "app reads 10/s -> api -> redis; api -> prices: on miss",
  "app reads 10/s -> api -> redis; api -> prices: on hit",
  "app reads 10/s -> api -> redis; api -> prices: on miss; api -> memcached, mysql",
  "journey J: reads 10/s { app -> api -> redis, tax; api -> prices: on hit }",
])("clears the condition on a deleted cache: %s", (text) => {
  expect(edgeRatesOf(run(applyTextSyntax(text).design, removeItems, { ids: ["redis"] }))["api>prices"]).toBe(10);
});
