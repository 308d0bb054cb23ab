// @vitest-environment dom
import { act, fireEvent, screen, waitFor } from "@testing-library/react";
import { expect, onTestFinished, test } from "vitest";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { journeyName } from "#src/core/design/names.ts";
import { required } from "#src/core/util/required.ts";
import { applyRate, rateFormOf } from "#src/editor/shared/journeys/edit-rate.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { syncJourneyHighlight } from "#src/editor/shared/journeys/journey-highlight.ts";
import { journeyRatesOf } from "#src/editor/shared/journeys/journey-rates.ts";
import { selectedRowOf } from "#src/editor/shared/journeys/selected-row.ts";
import { startTracing, traceSlice } from "#src/editor/shared/journeys/trace-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { sketchFrom } from "#tests/support/sketches.ts";
import { useEdgeHover } from "../edges/use-edge-hover.ts";
import { describeTrace, finishTracing, previewOf, withStep } from "../trace/trace-steps.ts";

const shop = sketchFrom(`users 1000/s -> gateway -> cart service, order service
cart service -> cart db
order service -> orders db, payment service
payment service -> stripe`);

async function selectOrders() {
  const editor = await renderEditor(shop);
  const { session, node } = editor;
  onTestFinished(syncJourneyHighlight(session));
  const rowId = [...splitByService(shop).journeys.keys()].find((id) => /^Order.*writes/.test(journeyName(shop, id)));
  act(() => selectJourney(session, required(rowId, "a row")));
  await waitFor(() => expect(journeyRatesOf(session).size).toBeGreaterThan(0));
  const into = (name: string) => {
    const edge = [...session.getDesign().edges.values()].find(({ target }) => target === node(name).id);
    return { edge: required(edge, name), own: journeyRatesOf(session).get(edge?.id ?? "") };
  };
  return { ...editor, rowId, into };
}

test("a rate on the connection into a row's service sets the row, and on a shared one, its own calls", async () => {
  const { session, into } = await selectOrders();
  const { edge, own } = into("Order service");
  expect(own?.isSet).toBe(false);
  expect(applyRate(session, edge, "lots", own)).toMatch(/Type 40\/s/);
  act(() => expect(applyRate(session, edge, "40/s", own)).toBeNull());
  await waitFor(() => expect(into("Order service").own).toMatchObject({ perSecond: expect.closeTo(40), isSet: true }));
  const shared = into("Orders DB");
  await waitFor(() => expect(session.getState().reportRevision).toBe(session.getState().modelRevision));
  const form = rateFormOf(session.getState(), shared.edge, shared.own);
  expect(form).toMatchObject({ label: expect.stringMatching(/in Writes to Order service$/), text: "" });
  act(() => expect(applyRate(session, shared.edge, "120/s", shared.own)).toBeNull());
  await waitFor(() => expect(into("Orders DB").own?.perSecond).toBeCloseTo(120));
  expect(into("Order service").own?.perSecond).toBeCloseTo(40);
  await waitFor(() => expect(session.getState().reportRevision).toBe(session.getState().modelRevision));
  expect(rateFormOf(session.getState(), shared.edge, into("Orders DB").own).text).toBe("x3");
  const options = { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false };
  const textOf = (hasJourneyRate: boolean) =>
    edgeTextOf(session.getDesign(), into("Orders DB").edge, undefined, { ...options, hasJourneyRate });
  expect(Object.values(textOf(false))).toContain("varies by journey");
  expect(textOf(true)).toEqual({ label: "", guess: "" });
});

test("a count that can't take effect says why", async () => {
  const { session, into } = await selectOrders();
  act(() => void applyRate(session, into("Payment service").edge, "0"));
  act(() => void applyRate(session, into("Stripe").edge, "x2"));
  expect(await screen.findByText(/gets no calls, because no traffic reaches Payment service/)).toBeVisible();
});

function HoveredConnection() {
  const { isHovered, hasMoved, hover } = useEdgeHover(true);
  return (
    <output data-testid="connection" {...hover}>
      {isHovered && (hasMoved ? "button" : "text")}
    </output>
  );
}

test("without a journey, a hovered rate becomes a button once the pointer moves, and waits for it", async () => {
  await renderEditor(shop, { children: <HoveredConnection /> });
  const connection = screen.getByTestId("connection");
  const pointer = { pointerType: "mouse", buttons: 0, clientX: 0, clientY: 0 };
  fireEvent.pointerEnter(connection, pointer);
  fireEvent.pointerMove(connection, pointer);
  expect(connection).toHaveTextContent("text");
  fireEvent.pointerLeave(connection, pointer);
  expect(connection).toHaveTextContent("button");
  await waitFor(() => expect(connection).toBeEmptyDOMElement());
});

test("tracing a row makes it a journey in one undo step, and the selection follows", async () => {
  const { session, node, rowId } = await selectOrders();
  act(() => startTracing(session));
  const start = required(uiStore(session).get(traceSlice), "a trace");
  const clicks = ["Order service", "Payment service", "Stripe", "Order service", "Cart DB"];
  const trace = clicks.reduce((current, name) => withStep(shop, current, node(name).id), start);
  expect(describeTrace(shop, trace)).toBe("Step 4: Order service calls Cart DB over a new connection.");
  expect(previewOf(shop, trace).path.nodeIds).toContain(node("Gateway").id);

  act(() => finishTracing(session, trace));
  const { journeys, edges } = session.getDesign();
  const route = journeys.get(selectedRowOf(session) ?? "")?.route;
  const calls = route?.find(({ caller }) => caller === node("Order service").id)?.calls ?? [];
  expect(calls.map(({ edge }) => edges.get(edge)?.target)).toEqual([node("Payment service").id, node("Cart DB").id]);
  expect(uiStore(session).get(traceSlice)).toBeNull();
  act(() => session.undo());
  expect([session.getDesign().journeys.size, selectedRowOf(session)]).toEqual([shop.journeys.size, rowId]);
});
