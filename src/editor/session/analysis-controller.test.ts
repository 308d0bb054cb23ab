import { expect, test, vi } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { designWith, openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("the curve is requested only while it's shown, and an outdated one is dropped", () => {
  const { session, state, engine } = openSession(designWith("a"));
  const changeLoad = vi.spyOn(engine, "changeLoad");
  const points = [{ load: 1, journeys: [] }];
  const sendCurve = () => engine.listener({ type: "curve", points, revision: 0, load: 1 });
  expect(engine.requests).toMatchObject([{ withCurve: false }]);

  const unsubscribe = session.subscribeToCurve();
  sendCurve();
  session.setLoad(2);
  unsubscribe();
  expect(state().curve).toEqual(points);

  session.setLoad(3);
  expect(state().curve).toBeNull();
  sendCurve();
  expect(state().curve).toBeNull();
  expect(changeLoad.mock.calls.map(([{ withCurve }]) => withCurve)).toEqual([true, true, false]);
});

test("the first limit stays while it's computed again, and an interview hides it", () => {
  const design = sketchFrom("users 100/s -> api x2");
  const prepared = prepareAnalysis(design, catalog);
  const report = prepared.ok ? reportAt(prepared.value, 1) : expect.unreachable();
  const { session, state, engine } = openSession(design);
  engine.listener({ type: "headline", revision: 1, load: 1, headline: report });
  expect(state().firstLimit?.members).toEqual(["api"]);

  const { withScaling: _, ...unscaled } = report;
  const pending = { ...unscaled, loadLimit: null, isMaxLoadWithinTargetsPending: true } as const;
  engine.listener({ type: "headline", revision: 2, load: 1, headline: pending });
  expect(state().firstLimit?.members).toEqual(["api"]);

  session.setRedaction(["api"]);
  expect(state().firstLimit).toBeNull();
});
