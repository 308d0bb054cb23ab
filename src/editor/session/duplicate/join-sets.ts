import { catalog } from "#library/catalog.ts";
import { storeEdit } from "#src/analysis/appearance/views/store-edit.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { type Arrow, type Box, drawingOf, isLeftOpen, nameTokensOf } from "#src/analysis/sets/drawing.ts";
import { peersOf } from "#src/analysis/sets/equal-members.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import { isShard } from "#src/analysis/sets/peer-key.ts";
import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import { type CommandResult, omit } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, Journey, Table } from "#src/core/design/document.ts";
import type { Fragment } from "#src/core/design/fragment.ts";
import { idsOf, lookUpAll, mapValues } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { connectCopies, type Duplication } from "./connect-copies.ts";
import { listCopiedCalls } from "./list-copied-calls.ts";

/** Wraps a command that duplicates `fragment`, so that each copy of a set's member joins that set. */
export function joiningSets<Args>(command: Command<Args>, fragment: Fragment): Command<Args> {
  return (diagram, args) => {
    const drawn = command(diagram, args);
    // A view would start to show the hidden components that a copy connects to, so connect it in the model.
    const stored = drawn.ok ? storeEdit(diagram, drawn.value) : drawn;
    if (!drawn.ok || !stored.ok) return stored;
    const copyIds = new Map([
      ...pairWithCopies(idsOf(fragment.nodes), diagram.nodes, drawn.value.nodes),
      ...pairWithCopies(idsOf(fragment.edges), diagram.edges, drawn.value.edges),
    ]);
    const before = diagram.shown?.main ?? diagram;
    const boxes = lookUpAll(drawingOf(before, catalog).boxes, idsOf(fragment.nodes));
    const readings = boxes.length === 0 ? [] : [before, withTrialTraffic(before)];
    const isMember = ({ node }: Box): boolean => readings.some((design) => findSets(design, catalog).has(node.id));
    const members = boxes.filter((box) => isMember(box) || startsSet(box)).map(({ node }) => node.id);
    return members.length === 0 ? drawn : join({ before, copied: stored.value, copyIds }, members);
  };
}

/** Copies are appended in the order of their originals. */
function pairWithCopies(
  originalIds: readonly string[],
  before: Table<unknown>,
  after: Table<unknown>,
): readonly (readonly [original: string, copy: string])[] {
  const addedIds = [...after.keys()].filter((id) => !before.has(id));
  return originalIds.map((id, index) => [id, addedIds[index] ?? id]);
}

/** A second database or service is usually a different one, so only these boxes start a set. */
function startsSet(box: Box): boolean {
  const { kind, incoming } = box;
  if (!incoming.every(canDivide)) return false;
  if (kind.role === "replica" || isShard(kind, nameTokensOf(box))) return true;
  const balancers = incoming.map(({ source }) => source.kind).filter(({ balancesTargets }) => balancesTargets);
  return balancers.some(({ role }) => role === "router" || (role === "broker" && kind.role === "server"));
}

/** A caller with a fixed count of calls would make them twice. */
function canDivide({ edge, source, isShare }: Arrow): boolean {
  return source.kind.role === "router" || isStoreRole(source.kind.role) || isLeftOpen(edge, ["calls"]) || isShare;
}

/**
 * Guesses the shares at every caller. Inference skips one that every route lists, or that no traffic reaches yet. So
 * this drops the routes, and starts a journey at each entry point that has none.
 */
function withTrialTraffic(design: Design): Design {
  const journeys = new Map<string, Journey>(mapValues(design.journeys, (journey) => omit(journey, "route")));
  const sources = new Set([...journeys.values()].map(({ source }) => source));
  for (const [source, { incoming, outgoing }] of drawingOf(modeledDesign(design, catalog), catalog).boxes) {
    if (incoming.length > 0 || outgoing.length === 0 || sources.has(source)) continue;
    const id = `trial ${source}`;
    journeys.set(id, { id, source, ratePerSecond: 1 });
  }
  return inferTraffic({ ...design, journeys });
}

/** Connects the members' copies, and starts over without those that don't become peers of their originals. */
function join(duplication: Duplication, members: readonly string[]): CommandResult {
  const { copied, copyIds } = duplication;
  if (members.length === 0) return succeed(copied);
  const connected = connectCopies(duplication, members);
  if (!connected.ok) return connected;
  const inferred = withTrialTraffic(connected.value.copied);
  const isPeer = (id: string): boolean => peersOf(inferred, catalog, id).includes(copyIds.get(id) ?? "");
  const joined = members.filter((id) => isPeer(id) || hasNoShare(connected.value, inferred, id));
  if (joined.length < members.length) return join(duplication, joined);
  return succeed(listCopiedCalls(connected.value, inferred));
}

/** The user's percentages can leave nothing for a member's copy. It isn't a peer until it gets a share. */
function hasNoShare({ before, copyIds }: Duplication, inferred: Design, id: string): boolean {
  const calls = lookUpAll(before.edges, findSets(before, catalog).get(id)?.edges ?? []);
  const ownCalls = calls.filter(({ source, target }) => target === id && !copyIds.has(source));
  const copiedCalls = lookUpAll(inferred.edges, lookUpAll(copyIds, idsOf(ownCalls)));
  return copiedCalls.some(({ settings }) => settings?.["calls"] === 0);
}
