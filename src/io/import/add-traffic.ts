import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { createSketch, roleOf, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { recordName } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { descending, sum } from "#src/core/util/collections.ts";
import { formatCount, formatRate } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { Draft } from "../text-syntax/design-draft.ts";
import type { ParsedRate } from "../text-syntax/parsed-text.ts";
import { planRates } from "../text-syntax/plan-rates.ts";
import { readAmounts } from "../text-syntax/read-amounts.ts";
import { formatRate as writeRate } from "../text-syntax/write-amounts.ts";
import { chooseEntries, entryAccessOf, isStaff } from "./flow/choose-entries.ts";
import type { ImportChoices } from "./import-preview.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedComponent } from "./imported-graph.ts";
import { parseSchedule } from "./parse-schedule.ts";

type Components = ReadonlyMap<string, ImportedComponent>;

export const roundRate = (rate: number): number => roundToDigits(rate, 6);

export function typedRates(choices: ImportChoices): readonly ParsedRate[] {
  const { ratePerSecond = 0, writeFraction } = choices;
  const { readsPerSecond = 0, writesPerSecond = 0 } =
    writeFraction === undefined
      ? choices
      : { readsPerSecond: ratePerSecond * (1 - writeFraction), writesPerSecond: ratePerSecond * writeFraction };
  const split: readonly ParsedRate[] = [
    { operation: "read", perSecond: readsPerSecond },
    { operation: "write", perSecond: writesPerSecond },
  ];
  const total: ParsedRate = { operation: "read", perSecond: ratePerSecond, isTotal: true };
  return (readsPerSecond > 0 || writesPerSecond > 0 ? split : [total]).filter(({ perSecond }) => perSecond > 0);
}

/**
 * Connects a client to the entry points, and adds journeys with the typed rates. If the source names no entry point, a
 * client is added only for traffic.
 * @param added the components that this import adds, by node ID
 */
export function addTraffic(design: Design, added: Components, choices: ImportChoices, rows: ImportRows): Design {
  const rates = typedRates(choices);
  const journeys = [...design.journeys.values()].filter(({ imported }) => imported?.[scheduleKey] === undefined);
  const nodes = [...createSketch(inferTraffic(design), journeys).nodes.values()];
  const isCallback = ({ incoming, listed, record }: SketchNode) =>
    incoming.length > 0 && listed.size > 0 && record.id !== journeys[0]?.source;
  // If a person only uses an app, the app sends the requests.
  const senders = nodes.filter((node) =>
    journeys.length > 0
      ? node.hasJourney && !isCallback(node)
      : node.role === "source" && node.outgoing.some(({ target }) => target.role !== "source"),
  );
  const accessOf = ({ record }: SketchNode) => entryAccessOf(added.get(record.id));
  const mayGuess = senders.length === 0 && rates.length > 0;
  const entries = chooseEntries(nodes, accessOf, mayGuess).map(({ record }) => record);
  const draft = new Draft(design);
  const isUnconnected = ({ role, record }: SketchNode) =>
    role === "source" && !isStaff(record) && ![...design.edges.values()].some(({ source }) => source === record.id);
  const existing = (
    senders.find(({ role, record }) => role === "source" && !added.has(record.id)) ?? nodes.find(isUnconnected)
  )?.record;
  const client = connectClient(entries, existing, added, draft, rows);
  // Without any client, the traffic starts at the entry points themselves.
  const starts = senders.length > 0 ? senders.map(({ record }) => record) : entries;
  const all = client !== null && !senders.some(({ record }) => record === client) ? [client] : starts;
  const sources = all.slice(0, limits.journeys / 10);
  if (rates.length > 0 && sources.length < all.length)
    rows.warnTruncated(`Only the first ${sources.length} of ${formatCount(all.length)} clients share the traffic.`);
  if (rates.length > 0 && sources.length === 0)
    rows.warn({ message: "No component can take the traffic. Add a client and connect it." });
  const weights = rates.length === 0 ? [] : weighClients(sources, rows);
  for (const [index, source] of sources.entries()) {
    const share = (weights[index] ?? 1) / sum(weights);
    setRates(
      source,
      rates.map((rate) => ({ ...rate, perSecond: roundRate(rate.perSecond * share) })),
      draft,
    );
  }
  if (journeys.length === 0 && rates.length === 1 && rates[0]?.operation === "read" && !rates[0].isTotal)
    addIdleWrites(sources, draft);
  return draft.design;
}

/** Holds a schedule's last rate in a journey's `imported`. No caller can have this ID. */
const scheduleKey = "runs/s";

/** Rounds a rate in its own period, such as "4/h". Rounding it per second would give 3.999996/h. */
function roundToPeriod(design: Design, rate: number): number {
  return readAmounts(writeRate(design, rate, 4)).amounts.rates?.[0]?.perSecond ?? rate;
}

/** Gives each schedule a journey, but only beside other traffic, or an idle design would look analyzed. */
export function addSchedules(
  design: Design,
  components: Components,
  rows: ImportRows,
  mayAdd: (id: string) => boolean,
): Design {
  const draft = new Draft(design);
  for (const [source, { schedule, at }] of components) {
    const node = design.nodes.get(source);
    if (schedule === undefined || node === undefined) continue;
    const [name, rate] = [node.name ?? source, schedule.isPaused ? 0 : parseSchedule(schedule.text)];
    const own = journeysFrom(design, source);
    const old = own.find(({ imported }) => imported?.[scheduleKey] !== undefined);
    const [ratePerSecond, last] = [roundToPeriod(design, rate ?? 0), old?.imported?.[scheduleKey]];
    const fields = { ratePerSecond, imported: { [scheduleKey]: ratePerSecond } };
    const row = { id: `schedule:${source}`, title: name, reason: `Mean rate ${formatRate(ratePerSecond)}` };
    const fix = `To analyze its jobs, ${own[0] ? "set the rate of the" : "add a"} journey that starts at ${name}`;
    const isWanted = rate !== 0 && mayAdd(source) && hasTraffic(design) && draft.journeys.size < limits.journeys;
    if (rate === null) rows.warn({ message: `Can't read the schedule of ${name}. ${fix}.`, at });
    else if (old?.ratePerSecond !== undefined && last !== ratePerSecond) {
      if (rows.change({ ...row, change: "changed" }, old.ratePerSecond === last && old.ranges === undefined))
        draft.journeys.set(old.id, { ...omit(old, "ranges"), ...fields });
    } else if (own.length > 0) continue;
    else if (!isWanted || ![...design.edges.values()].some((edge) => edge.source === source && !edge.drawnOnly))
      rows.skipLimits(node, [{ attribute: "schedule", reason: rate === 0 ? "It never runs" : fix }], at);
    else if (rows.toggle("guessed", { ...row, title: `One request per run of ${name}` }, true)) {
      const id = draft.newId(`${source}-runs`);
      draft.journeys.set(id, { id, name, source, operation: "write", ...fields });
    }
  }
  return draft.design;
}

/** The people who run a system send few of its requests. */
function weighClients(clients: readonly DesignNode[], rows: ImportRows): readonly number[] {
  const staffCount = clients.filter(isStaff).length;
  return clients.map((client) => {
    if (!isStaff(client) || staffCount === clients.length) return 1;
    const { id, name } = client;
    const row = { id: `share:${id}`, title: `Requests from ${name}`, reason: "The name suggests staff" };
    const onePercent = (clients.length - staffCount) / Math.max(1, 100 - staffCount);
    return rows.choose({ ...row, options: ["1% of the rate", "as many as other clients"] }) === 0 ? onePercent : 1;
  });
}

/** Without a write journey, inference gives the work of writes to the reads, so each read would enqueue a job. */
function addIdleWrites(sources: readonly DesignNode[], draft: Draft): void {
  const trial = new Draft(draft.design);
  for (const source of sources) setRates(source, [{ operation: "write", perSecond: 0 }], trial);
  const isForWrites = ({ target, settings, guessed }: DesignEdge): boolean =>
    settings?.["condition"] === "write" &&
    guessed?.["condition"] !== undefined &&
    roleOf(draft.nodes.get(target)?.kind ?? "") !== "store";
  if ([...inferTraffic(trial.design).edges.values()].some(isForWrites))
    for (const [id, journey] of trial.journeys) draft.journeys.set(id, journey);
}

function setRates(source: DesignNode, rates: readonly ParsedRate[], draft: Draft): void {
  planRates(source, { at: { from: 0, to: 0 }, rates }, draft, () => {});
}

/** Returns the client that calls the entry points, or null if there are none or the user dropped the guess. */
function connectClient(
  entries: readonly DesignNode[],
  existing: DesignNode | undefined,
  added: Components,
  draft: Draft,
  rows: ImportRows,
): DesignNode | null {
  const [first] = entries;
  if (first === undefined) return null;
  const client = existing ?? { id: draft.newId("users"), kind: "client", name: "Users", guessed: {} };
  const names = formatNameList(entries.map(({ id, name = id }) => name));
  const { access, at, appearance } = added.get(first.id) ?? {};
  const reason = access?.reason ?? `Nothing else calls ${entries.length === 1 ? "it" : "them"}`;
  const title = `Calls from ${recordName(client)} to ${names}`;
  // A drawing gets no item that its author didn't draw, unless the user asks for it.
  const isOn = appearance === undefined;
  if (!rows.toggle(isOn ? "guessed" : "skipped", { id: clientRowId, title, reason, at }, isOn)) return null;
  draft.nodes.set(client.id, client);
  // A page loads before it calls an API.
  for (const { id: target } of entries.toSorted(descending(({ kind }) => Number(kind === "cdn")))) {
    const id = draft.newId(`${client.id}-to-${target}`);
    draft.edges.set(id, { id, source: client.id, target, guessed: {} });
  }
  return client;
}

export const clientRowId = "client";
