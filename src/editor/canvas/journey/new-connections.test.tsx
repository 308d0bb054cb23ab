// @vitest-environment dom
import { act, waitFor } from "@testing-library/react";
import { expect, test } from "vitest";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { sketchFrom } from "#tests/support/sketches.ts";
import { connect } from "../edges/connect-gesture.ts";

test.each([null, "browse", "buy"])("a drawn connection joins both routes if %s is selected", async (selected) => {
  const design = sketchFrom(`journey Browse: reads 100/s { app -> api -> mysql }
journey Buy: writes 10/s { app -> api -> mysql }
Pricing (service)`);
  const { session, node, callRate } = await renderEditor(design);
  act(() => selectJourney(session, selected));
  act(() => connect(session, { from: node("API").id }, node("Pricing").id));
  await waitFor(() => expect(callRate("API", "Pricing")).toBeCloseTo(110));
});

test("a selected row stays a row if a connection is drawn from its service", async () => {
  const design = sketchFrom("users reads 100/s -> gateway -> cart service, order service\nPricing (service)");
  const { session, node, callRate } = await renderEditor(design);
  const [rowId = null] = splitByService(design).journeys.keys();
  act(() => selectJourney(session, rowId));
  act(() => connect(session, { from: node("Cart service").id }, node("Pricing").id));
  await waitFor(() => expect(callRate("Cart service", "Pricing")).toBeCloseTo(50));
  expect(session.getDesign().journeys.size).toBe(design.journeys.size);
});
