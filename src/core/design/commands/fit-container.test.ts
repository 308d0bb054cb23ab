import { expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { sceneOf } from "../geometry/scene.ts";
import { fitContainer } from "./group-commands.ts";
import { resizeContainer } from "./resize-container.ts";

const isContainer = (kind: string) => testKinds.isContainer(kind);

test("fitContainer shrinks a group to fit its contents without moving them", () => {
  const start = sceneOf(design("api -> cache", "zone: api cache"), isContainer).design;
  const large = resizeContainer(start, {
    id: "zone",
    size: { width: 2000, height: 1500 },
    position: { x: -400, y: -300 },
  });
  if (!large.ok) throw new Error(large.problem.message);
  const fitted = fitContainer(large.value, { id: "zone", kinds: testKinds });
  if (!fitted.ok) throw new Error(fitted.problem.message);
  expect(sceneOf(fitted.value, isContainer).nodeBoxes).toEqual(sceneOf(start, isContainer).nodeBoxes);
  const [{ box: size } = { box: null }] = sceneOf(fitted.value, isContainer).containers;
  expect(size?.width).toBeLessThan(700);
  expect(fitContainer(fitted.value, { id: "zone", kinds: testKinds })).toEqual(fitted);
});
