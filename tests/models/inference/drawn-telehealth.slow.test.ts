import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { onRow } from "#src/analysis/editing/rates/row-to-journey.ts";
import { trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import { setRate, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { finishTracing, withStep } from "#src/editor/canvas/trace/trace-steps.ts";
import { applyCellRate } from "#src/editor/shared/journeys/apply-cell-rate.ts";
import { applyRate } from "#src/editor/shared/journeys/edit-rate.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import type { Trace } from "#src/editor/shared/journeys/trace-state.ts";
import { callRatesByTarget } from "#tests/support/call-rates.ts";
import { PaletteDrawing } from "#tests/support/editor/palette-drawing.ts";

const namesByKind: Readonly<Record<string, readonly string[]>> = {
  client: ["Patient app", "Clinician console", "Home devices"],
  cdn: ["CDN"],
  "load-balancer": ["Load balancer"],
  "api-gateway": ["API gateway", "Device gateway"],
  service: ["Auth", "Scheduling", "Booking", "Chart", "Vitals ingest"],
  cache: ["Session cache", "Slot cache"],
  "relational-database": [
    "Users DB",
    "Appointments DB",
    "Appointments replica",
    "Chart DB",
    "Vitals store",
    "Documents",
  ],
  queue: ["Vitals stream", "Notify queue"],
  worker: ["Alert worker", "Vitals writer", "Notify worker"],
  "external-api": ["Insurance API", "SMS vendor", "Pager vendor"],
};

const chains = [
  "Patient app -> CDN -> Load balancer -> API gateway -> Auth, Scheduling, Booking, Chart",
  "Clinician console -> Load balancer",
  "Auth -> Session cache, Users DB",
  "Scheduling -> Slot cache, Appointments replica",
  "Booking -> Insurance API, Appointments DB, Notify queue",
  "Appointments DB -> Appointments replica",
  "Notify queue -> Notify worker -> SMS vendor",
  "Chart -> Chart DB, Documents, Vitals store",
  "Home devices -> Device gateway -> Vitals ingest -> Vitals stream -> Vitals writer, Alert worker",
  "Vitals writer -> Vitals store",
  "Alert worker -> Pager vendor",
];

const expectedRates = {
  CDN: 1240,
  "Load balancer": 1390,
  "API gateway": 1390,
  Auth: 1390,
  "Session cache": 1390,
  "Users DB": 69.5,
  Scheduling: 1200,
  "Slot cache": 1200,
  // 120 reads, and the primary's 40 writes.
  "Appointments replica": 160,
  Booking: 40,
  "Insurance API": 40,
  "Appointments DB": 40,
  "Notify queue": 40,
  "Notify worker": 40,
  "SMS vendor": 40,
  Chart: 150,
  "Chart DB": 450,
  Documents: 30,
  "Device gateway": 3000,
  "Vitals ingest": 3000,
  "Vitals stream": 3000,
  "Vitals writer": 3000,
  "Alert worker": 3000,
  "Vitals store": 3150,
  "Pager vendor": 3,
};

class Telehealth extends PaletteDrawing {
  constructor() {
    super();
    for (const [kind, names] of Object.entries(namesByKind)) for (const name of names) this.add({ kind }, name);
    for (const chain of chains) this.connect(chain);
  }

  setTotal(client: string, ratePerSecond: number): string | null {
    return this.session.run("Rate", setRate, { source: this.id(client), ratePerSecond });
  }

  setCell(client: string, service: string, operation: "read" | "write", ratePerSecond: number): string | null {
    const cell = { source: this.id(client), serviceId: this.id(service), operation, ratePerSecond };
    return applyCellRate(this.session, "Rate", cell);
  }

  setHitRatio(cache: string, value: number): string | null {
    return this.session.run("Hit ratio", setSetting, { id: this.id(cache), key: "hitRatio", value, kinds });
  }

  setAmount(caller: string, callee: string, amount: string): string | null {
    const edges = [...this.design.edges.values()];
    const edge = edges.find(({ source, target }) => source === this.id(caller) && target === this.id(callee));
    return applyRate(this.session, required(edge, "connection"), amount);
  }

  rowId(client: string, service: string, operation: "read" | "write"): string {
    const lines = trafficTableOf(this.design).find(({ source }) => source === this.id(client))?.lines;
    const line = lines?.find((each) => each.service?.id === this.id(service));
    return required(line?.cells[operation]?.id, "row");
  }
}

const totals = [
  (editor: Telehealth) => editor.setTotal("Patient app", 1240),
  (editor: Telehealth) => editor.setTotal("Clinician console", 150),
  (editor: Telehealth) => editor.setTotal("Home devices", 3000),
];

const facts = [
  (editor: Telehealth) => editor.setCell("Patient app", "Scheduling", "read", 1200),
  (editor: Telehealth) => editor.setCell("Patient app", "Booking", "write", 40),
  (editor: Telehealth) => editor.setCell("Clinician console", "Chart", "read", 150),
  (editor: Telehealth) => editor.setHitRatio("Session cache", 0.95),
  (editor: Telehealth) => editor.setHitRatio("Slot cache", 0.9),
  (editor: Telehealth) => editor.setAmount("Chart", "Chart DB", "x3"),
  (editor: Telehealth) => editor.setAmount("Chart", "Documents", "20%"),
  (editor: Telehealth) => editor.setAmount("Alert worker", "Pager vendor", "0.1%"),
];

function enter(steps: typeof facts): Telehealth {
  const editor = new Telehealth();
  for (const step of [...totals, ...steps]) expect(step(editor)).toBeNull();
  return editor;
}

test.each([
  ["in order", facts],
  ["in reverse", facts.toReversed()],
])("a telehealth system from the palette needs only its numbers, and no condition: %s", (_, steps) => {
  const { design } = enter(steps);
  expect(callRatesByTarget(design)).toEqual(expectedRates);
  expect(trafficWarnings(design).filter(({ level }) => level === "warning")).toEqual([]);
});

test("tracing a write keeps its auth check a read", () => {
  const editor = enter(facts);
  const journeyId = editor.rowId("Patient app", "Booking", "write");
  const clicks = ["Auth", "Session cache", "Users DB", "Booking", "Insurance API", "Appointments DB", "Notify queue"];
  let trace: Trace = { journeyId, sourceId: editor.id("Patient app"), calls: [], branchId: null };
  selectJourney(editor.session, journeyId);
  for (const name of clicks) trace = withStep(editor.design, trace, editor.id(name));
  finishTracing(editor.session, trace);
  expect([...editor.design.journeys.values()].filter(({ route }) => route !== undefined)).toHaveLength(1);
  expect(callRatesByTarget(editor.design)).toEqual(expectedRates);
});

test("naming its rows changes no rate, and ties no connection to a name", () => {
  const editor = enter(facts);
  const rename: Command<{ journeyId: string; name: string }> = (design, { journeyId, name }) =>
    updateJourney(design, { journey: { ...required(design.journeys.get(journeyId), journeyId), name } });
  for (const [client, service, operation, name] of [
    ["Patient app", "Scheduling", "read", "Search slots"],
    ["Patient app", "Booking", "write", "Book visit"],
    ["Clinician console", "Chart", "read", "Open chart"],
    ["Home devices", "Vitals ingest", "write", "Upload vitals"],
  ] as const) {
    const journeyId = editor.rowId(client, service, operation);
    expect(editor.session.run("Rename", onRow(rename), { journeyId, name })).toBeNull();
    expect(callRatesByTarget(editor.design)).toEqual(expectedRates);
  }
  const rules = [...editor.design.edges.values()].flatMap(({ guessed = {} }) => Object.values(guessed));
  expect(rules).not.toContain("journey-name");
});
