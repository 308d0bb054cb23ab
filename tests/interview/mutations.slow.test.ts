import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { checkTraffic } from "#src/analysis/inference/check-traffic.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { conditionsOf, evaluateCondition } from "#src/features/interview/model/evaluation/conditions.ts";
import { evaluateTest } from "#src/features/interview/model/evaluation/evaluate-test.ts";
import { flattenTest } from "#src/features/interview/model/questions/journey-keywords.ts";
import { questionEntries } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign, loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { drawSketch, scoreDesign, sketchText } from "#tests/support/interview/sketches.ts";
import { sampleOf } from "#tests/support/sample-size.ts";

const questions = await Promise.all(questionEntries.map(({ id }) => questionOf(id)));

/** Lists each journey with each component that it uses, except monitoring. */
function usesOf(design: Design, spec: Design): string[] {
  const routing = traceRouting(design, catalog);
  return (routing.ok ? routing.value.journeys : [])
    .filter(({ id }) => spec.journeys.has(id))
    .flatMap(({ id, flow }) =>
      (flow?.nodes ?? [])
        .filter((node) => design.nodes.get(node)?.kind !== "monitoring")
        .map((node) => `${id} ${node}`),
    );
}

// A connection is essential if a journey can't reach one of its components without it.
test("the judge notices at least 90% of the essential connections that are removed from a reference", async () => {
  const unnoticed: string[] = [];
  let total = 0;
  for (const question of questions) {
    const [reference, spec] = [await loadReferenceDesign(question), await loadSpec(question)];
    const intact = analyzeRequest({ design: reference, question, spec });
    const known = conditionsOf(question, spec, intact)
      .filter((condition) => !evaluateCondition(condition, intact).holds)
      .map(({ id }) => id);
    const uses = usesOf(reference, spec);
    for (const { id, source, target } of reference.edges.values()) {
      const broken = clearBrokenLinks({
        ...reference,
        edges: new Map([...reference.edges].filter(([other]) => other !== id)),
      });
      const left = usesOf(broken, spec);
      if (uses.every((use) => left.includes(use))) continue;
      total += 1;
      const analyzed = analyzeRequest({ design: broken, question, spec });
      const isNoticed = conditionsOf(question, spec, analyzed).some(
        (condition) => !known.includes(condition.id) && !evaluateCondition(condition, analyzed).holds,
      );
      if (!isNoticed)
        unnoticed.push(`${question.id}: ${nodeName(reference, source)} -> ${nodeName(reference, target)}`);
    }
  }
  process.stdout.write(`Noticed ${total - unnoticed.length} of ${total} removed connections\n`);
  expect(unnoticed.length / total, unnoticed.join("\n")).toBeLessThanOrEqual(0.1);
}, 900_000);

/** Removes a component, and connects its callers to its targets. Calls that went through a broker stay async. */
function without(design: Design, id: string): Design {
  const kept = [...design.edges.values()].filter(({ source, target }) => source !== id && target !== id);
  const settings = catalog.get(design.nodes.get(id)?.kind ?? "")?.role === "broker" ? { mode: "asynchronous" } : {};
  const bypasses = edgesTo(design, id)
    .flatMap(({ source }) =>
      edgesFrom(design, id).map(({ target }) => ({
        id: `${source}-to-${target}`,
        source,
        target,
        settings,
        guessed: {},
      })),
    )
    .filter(
      ({ source, target }) =>
        source !== target && !kept.some((edge) => edge.source === source && edge.target === target),
    );
  const nodes = new Map([...design.nodes].filter(([other]) => other !== id));
  return clearBrokenLinks({ ...design, nodes, edges: indexById([...kept, ...bypasses]) });
}

test.each(
  sampleOf(
    questions.filter(({ kind }) => kind === "design"),
    12,
  ),
)("adding a required component never lowers the score of $id", async (question) => {
  const spec = await loadSpec(question);
  const whole = drawSketch(sketchText(question.id, "textbook", spec), spec);
  const analyzed = analyzeRequest({ design: whole, question, spec });
  const tests = question.expects.flatMap(({ test }) => flattenTest(test)).filter(({ type }) => type === "has");
  const required = [
    ...new Set(
      tests
        .map((one) => analyzed && evaluateTest(one, analyzed))
        .flatMap((result) => (result?.holds ? result.at.slice(0, 1) : [])),
    ),
  ].filter(
    (id) =>
      whole.nodes.has(id) &&
      whole.nodes.get(id)?.kind !== "client" &&
      !catalog.get(whole.nodes.get(id)?.kind ?? "")?.isContainer,
  );
  expect(required.length).toBeGreaterThan(0);
  // Each component is added to the otherwise complete sketch, and to one that also lacks the next required component.
  for (const [index, id] of required.entries())
    for (const design of [whole, ...required.slice(index + 1, index + 2).map((next) => without(whole, next))]) {
      // A sketch that lost the cache of a miss condition contradicts itself, and what fills that cache is a loose end.
      if (checkTraffic(design).some(({ check }) => check === "miss-without-cache")) continue;
      const [before, after] = [scoreDesign(without(design, id), question, spec), scoreDesign(design, question, spec)];
      expect
        .soft(after.score, `Without ${nodeName(whole, id)}:\n${before.details}\nWith it:\n${after.details}`)
        .toBeGreaterThanOrEqual(before.score);
    }
});
