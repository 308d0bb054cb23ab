import { omit } from "#src/core/design/commands/command-result.ts";
import type { Settings } from "#src/core/design/document.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { Draft } from "../text-syntax/design-draft.ts";
import { EdgePlanner } from "../text-syntax/edge-planner.ts";
import { GroupResolver } from "../text-syntax/group-resolver.ts";
import { type BuiltNode, type Layer, toLabel, warnIfShortened } from "./build-nodes.ts";
import type { ImportRows } from "./import-rows.ts";
import type { ImportedConnection } from "./imported-graph.ts";
import { type Link, orientConnections, toLinks } from "./orient-connections.ts";
import { parseOrigin } from "./provenance.ts";

/**
 * Adds the connections to the draft as if they were typed, and returns the source of each by edge ID.
 * @param journeyIds the ID of each of the graph's journeys, by key
 */
export function buildEdges(
  { graph: { connections, decorations }, current, rows }: Layer,
  nodes: ReadonlyMap<string, BuiltNode>,
  journeyIds: ReadonlyMap<string, string>,
  draft: Draft,
): ReadonlyMap<string, Link> {
  const importedKeys = new Set([...current.edges.values()].map((edge) => parseOrigin(edge)?.key));
  const offered = decorations === undefined ? connections : connections.map(skipIfUndrawn);
  const kept = toLinks(offered, nodes).filter((link) => isKept(link, importedKeys.has(link.connection.key), rows));
  const links = orientConnections(kept, nodes, rows);
  const endsOf = ({ source, target }: Link) => ({ source: source.node.id, target: target.node.id });
  const calls = () => links.filter(({ connection }) => connection.isDisplayOnly !== true).map(endsOf);
  const members = [...draft.nodes.values()].filter(({ shape }) => shape === undefined);
  // The planner locates a warning by a text range, which is the link's index here.
  const planner = new EdgePlanner(draft, new GroupResolver(members, calls), ({ at, text }) => {
    rows.warn({ message: text, at: links[at.from]?.connection.at });
  });
  const sources = new Map<string, Link>();
  // A map's iterator also yields the keys that are added later, including those of display-only connections.
  const addedIds = draft.edges.keys();
  for (const [index, link] of links.entries()) {
    if (planner.isTruncated) break;
    const { label, isDashed, isDisplayOnly, isMeasured } = link.connection;
    const settings = chooseBatch(link, rows);
    warnIfShortened(label, "labelLength", rows);
    const ids = planner.draw({
      ...endsOf(link),
      at: { from: index, to: index },
      meaning: isDisplayOnly === true ? "shows" : isDashed === true ? "dashed" : "calls",
      ...(label && { label: toLabel(label) }),
      ...(settings && !isDisplayOnly && { flow: { settings: withJourneyIds(settings, journeyIds), text: "" } }),
    });
    while (sources.size < draft.edges.size) sources.set(addedIds.next().value ?? "", link);
    for (const id of ids) {
      const edge = draft.edges.get(id);
      if (edge !== undefined && isMeasured === true) draft.edges.set(id, omit(edge, "guessed"));
    }
  }
  rows.hasTooManyEdges ||= planner.isTruncated;
  planner.finish();
  return sources;
}

/** A drawing gets no line that its author didn't draw, unless the user asks for it. */
function skipIfUndrawn(connection: ImportedConnection): ImportedConnection {
  const { lineKey, guess } = connection;
  return lineKey === undefined && guess !== undefined ? { ...connection, skipped: guess } : connection;
}

function isKept({ connection, source, target }: Link, wasIncluded: boolean, rows: ImportRows): boolean {
  const { key, at, guess, skipped } = connection;
  const row = {
    id: `connection:${key}`,
    title: `Calls from ${source.node.name} to ${target.node.name}`,
    at,
  };
  if (skipped !== undefined) return rows.toggle("skipped", { ...row, reason: skipped }, wasIncluded);
  // A guessed component's row covers the connection that suggested it.
  if (guess === undefined || guess === target.component.guess || guess === source.component.guess) return true;
  const isOn = rows.toggle("guessed", { ...row, reason: guess }, true);
  if (!isOn) rows.declinedIds.add(target.node.id);
  return isOn;
}

/** Batches fill under load, so full ones give the max throughput. */
function chooseBatch({ connection, source, target }: Link, rows: ImportRows): Settings | undefined {
  const { key, at, settings, maxBatch: batch = 1 } = connection;
  const title = `Full batches of ${formatCount(batch)} from ${source.node.name} to ${target.node.name}`;
  const reason = "The source sets a maximum. At low load, batches are smaller and cost more per record";
  const isFull = batch > 1 && rows.toggle("guessed", { id: `batch:${key}`, title, reason, at }, true);
  return isFull ? { ...settings, batch, operation: "write" } : settings;
}

/** Replaces the journey keys in per-journey settings. */
function withJourneyIds(settings: Settings, ids: ReadonlyMap<string, string>): Settings {
  return Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [
      key,
      isPlainRecord(value) && key !== "circuitBreaker"
        ? Object.fromEntries(Object.entries(value).map(([journey, amount]) => [ids.get(journey) ?? journey, amount]))
        : value,
    ]),
  ) as Settings;
}
