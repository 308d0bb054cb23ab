import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { acceptGuesses, replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { groupCopies } from "#src/analysis/compile/resolve/copies.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Result } from "#src/core/util/result.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { client, designOf, present } from "../design-reports.ts";

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** Lists the groups of copies as the solvers see them. */
function copiesIn(design: Design): string {
  return groupCopies(unwrap(prepareAnalysis(design, catalog)).compiled.resolved.edges)
    .filter(({ length }) => length > 1)
    .map((group) => group.map(({ target }) => target.node.id).join(" "))
    .join("; ");
}

const sketch = (text: string): Design => sketchFrom(`users reads 100/s -> ${text.replaceAll("; ", "\n")}`);
const viaText = (design: Design): Design => sketchFrom(writeTextSyntax(design));
const targetGuessOf = (design: Design) => listGuesses(design, null).find(({ type }) => type === "targets");
const regions = "dns; dns -> us alb -> us api -> us db; dns -> eu alb -> eu api -> eu db";

it.each([
  ["gateway -> menu service, order service", "", undefined],
  ["gateway -> service a, service b", "", undefined],
  ["lb -> api 1, api 2 -> db", "api-1 api-2", undefined],
  ["lb -> server 1, server 2", "server-1 server-2", undefined],
  ["lb -> menu service -> menu db; lb -> order service -> orders db", "", "different services"],
  ["lb -> menu service, order service -> db", "", "different services"],
  ["lb -> api, s3", "", "different services"],
  ["gateway -> api 1, api 2 -> db", "api-1 api-2", "copies"],
  ["nginx -> api blue, api green -> db", "api-blue api-green", "copies"],
  ["gateway -> order service a, order service b, menu service", "order-service-a order-service-b", "some copies"],
  ["lb -> api 1 -> db 1; lb -> api 2 -> db 2; api 1, api 2 -> accounts db", "", "different services"],
  [regions, "", "different services"],
  [`${regions}; us db => eu db`, "us-alb eu-alb", undefined],
  ["dns -> lisbon api, oslo api -> db", "lisbon-api oslo-api", undefined],
  ["api -> queue -> email worker, sms worker", "", "different services"],
  ["api -> queue -> worker 1, worker 2", "worker-1 worker-2", undefined],
  ["gateway -> ant service: target group x, bee service: target group X", "ant-service bee-service", undefined],
  ["lb -> api 1: target group x, api 2, api 3", "api-2 api-3", undefined],
  ["gateway -> api 1: target group x, api 2: target group x, api 3", "api-1 api-2 api-3", "copies"],
])("finds the copies in %s", (text, copies, label) => {
  const design = sketch(text);
  expect([copiesIn(design), targetGuessOf(design)?.label]).toEqual([copies, label]);
  expect(inferTraffic(design)).toBe(design);
  expect(copiesIn(viaText(design))).toBe(copies);
});

it.each([
  ["gateway -> api 1, api 2 -> db", ""],
  ["lb -> menu service, order service", "menu-service order-service"],
])("changes or confirms the guess for %s in one step, and exports the result", (text, otherwise) => {
  const design = sketch(text);
  const guess = present(targetGuessOf(design));
  const changed = unwrap(replaceGuess(design, { ...guess, ...guess.alternatives[0] }));
  const confirmed = unwrap(acceptGuesses(design, { guesses: [guess] }));
  expect([changed, viaText(changed), confirmed].map(copiesIn)).toEqual([otherwise, otherwise, copiesIn(design)]);
  expect([changed, confirmed].map(targetGuessOf)).toEqual([undefined, undefined]);
});

it("leaves the guess open if the user confirms only the traffic split", () => {
  const design = sketch("lb -> menu service, order service");
  const guesses = listGuesses(design, null).filter(({ type }) => type === "connection");
  expect(guesses).toHaveLength(2);
  expect(targetGuessOf(unwrap(acceptGuesses(design, { guesses })))).toEqual(targetGuessOf(design));
});

it.each([
  [{}, {}, "ant bee"],
  [{ targetGroup: "a -> b, c" }, { targetGroup: "a; b: c" }, ""],
])("exports the target groups %j and %j of a design without inference", (first, second, copies) => {
  const design = designOf({
    nodes: [client, ["lb", "load-balancer"], ["ant", "service"], ["bee", "service"]],
    edges: [
      ["client", "lb"],
      ["lb", "ant", first],
      ["lb", "bee", second],
    ],
  });
  expect([design, viaText(design)].map(copiesIn)).toEqual([copies, copies]);
});

it("lowers a journey's downtime if its router's targets become copies", () => {
  const design = sketch("lb -> menu service x1, order service x1; admins reads 1/s -> admin api x1 -> s3");
  const guess = present(targetGuessOf(design));
  const changed = unwrap(replaceGuess(design, { ...guess, ...guess.alternatives[0] }));
  const [different, copies] = [design, changed].map(
    (each) => reportAt(unwrap(prepareAnalysis(each, catalog)), 1).journeys[0]?.downtimeMinutesPerYear,
  );
  expect(copies).toBeLessThan(present(different) / 2);
});
