import { expect, test, vi } from "vitest";
import { designWith, openSession } from "#tests/support/editor/session.ts";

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
