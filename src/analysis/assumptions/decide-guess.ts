import { catalog, kindDirectory } from "#library/catalog.ts";
import { withMixes } from "#src/analysis/inference/rules/read-write-split.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { isLeftOpen } from "#src/analysis/sets/drawing.ts";
import { modeledDesign } from "#src/analysis/sets/modeled-design.ts";
import { type CommandResult, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import { setDrawnOnly } from "#src/core/design/commands/rewire-commands.ts";
import { setEdgeSetting, setSettings, setTraits } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignEdge, JsonValue, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed, rateKeys, userSettings } from "#src/core/design/guesses.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { excluding, filterKeys, hasKeys, lookUpAll } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type GuessKey, guessTableOf, isTraitGuess } from "./guess.ts";
import { modeledEdgeOf, setShareKeys } from "./modeled-edge.ts";
import { findSingleRate, mixes } from "./rate-guesses.ts";

export interface Decision extends GuessKey {
  readonly values: Settings;
}

/**
 * Max number of times to rerun inference. Each round makes at least one more guess explicit, and one is usually enough.
 */
const maxRounds = 4;

/** Converts guesses to explicit settings without changing any traffic. */
export const acceptGuesses: Command<{ readonly guesses: readonly Decision[] }> = (design, { guesses }) => {
  const [nodes, edges, journeys] = [new Map(design.nodes), new Map(design.edges), new Map(design.journeys)];
  for (const { type, record, values } of guesses) {
    if (isTraitGuess(type)) continue;
    const [node, edge] = [nodes.get(record), edges.get(record)];
    if (type === "rate") {
      const rate = findSingleRate(design, record);
      for (const journey of [rate?.journey, rate?.writeJourney])
        if (journey) journeys.set(journey.id, confirmAll(journey));
    } else if (type === "connection" && edge !== undefined) {
      // Write the guessed values to the edge, because an inferred "on cache miss" condition isn't in its settings yet.
      const { drawnOnly, ...settings } = values;
      const confirmed = confirmModeled(design, edge, trafficKeys(design, edge));
      const written = { ...confirmed, settings: { ...confirmed.settings, ...settings } };
      edges.set(record, drawnOnly === undefined ? written : confirmed);
    } else if (type === "set") {
      for (const call of lookUpAll(edges, Object.keys(values)))
        edges.set(call.id, confirmMember(design, call, values[call.id] ?? null));
    } else if (type === "targets") {
      for (const call of lookUpAll(edges, Object.keys(values)))
        edges.set(call.id, confirmGuesses(call, ["targetGroup"]));
    } else if (node !== undefined) {
      // The model can derive a setting that the design doesn't store.
      const derived = filterKeys(values, (key) => key !== "kind" && !sameJson(node.settings?.[key], values[key]));
      const stored = hasKeys(derived) ? { ...node, settings: { ...node.settings, ...derived } } : node;
      nodes.set(record, confirmGuesses(stored, Object.keys(values)));
    }
  }
  let outcome: CommandResult = succeed(preserveTraffic(design, { ...design, nodes, edges, journeys }));
  for (const guess of guesses) if (outcome.ok && isTraitGuess(guess.type)) outcome = replaceGuess(outcome.value, guess);
  return outcome;
};

/** The target group and a member's share belong to other guesses, so deciding on a connection leaves them open. */
function trafficKeys(design: Design, edge: DesignEdge): readonly string[] {
  const modeled = modeledEdgeOf(design, edge);
  return excluding(Object.keys(modeled.guessed ?? {}), ["targetGroup", ...setShareKeys(design, modeled)]);
}

/** Makes the values that the model uses for these keys explicit, and never a stored guess that it overrides. */
function confirmModeled(design: Design, edge: DesignEdge, keys: readonly string[]): DesignEdge {
  const modeled = modeledEdgeOf(design, edge);
  if (modeled === edge || modeled.drawnOnly === true) return confirmGuesses(modeled, keys);
  const values = filterKeys(modeled.settings ?? {}, (key) => keys.includes(key));
  return withValues(edge, values);
}

function withValues(edge: DesignEdge, values: Settings): DesignEdge {
  return confirmGuesses({ ...edge, settings: { ...edge.settings, ...values } }, Object.keys(values));
}

/** A target group confirms copies. No setting says "shards", so their shares confirm them. */
function confirmMember(design: Design, edge: DesignEdge, targetGroup: JsonValue): DesignEdge {
  if (targetGroup !== null) return withValues(edge, { targetGroup });
  if (!isLeftOpen(edge, rateKeys)) return edge;
  const shares = ["calls", "weight"].filter((key) => isGuessed(modeledEdgeOf(design, edge), key));
  if (shares.length > 0) return confirmModeled(design, withReadFilter(design, edge), shares);
  const weight = modeledDesign(design, catalog).edges.get(edge.id)?.settings?.["weight"] ?? 1;
  return withValues(edge, { weight });
}

/** An explicit percentage is a share of all requests, but a replica's guessed one is a share of the reads. */
function withReadFilter(design: Design, edge: DesignEdge): DesignEdge {
  const isUnfiltered = edge.settings?.["condition"] === undefined && edge.settings?.["operation"] === undefined;
  const isToReplica = kindOfNode(design, catalog, edge.target)?.role === "replica";
  return isUnfiltered && isToReplica ? withValues(edge, { condition: "read" }) : edge;
}

function confirmAll<Item extends Pick<DesignEdge, "guessed">>(record: Item): Item {
  return confirmGuesses(record, Object.keys(record.guessed ?? {}));
}

/**
 * Keeps traffic unchanged by making a guess explicit if rerunning inference would drop or change it. Some guesses, such
 * as an even traffic split, are valid only together.
 */
function preserveTraffic(before: Design, accepted: Design): Design {
  let current = accepted;
  for (let round = 0; round < maxRounds; round += 1) {
    const inferred = updateGuesses(before, current);
    const pinned = [...current.edges.values()].flatMap((edge) => {
      const { settings = {}, guessed = {}, drawnOnly } = modeledEdgeOf(before, before.edges.get(edge.id) ?? edge);
      const after = modeledEdgeOf(inferred, inferred.edges.get(edge.id) ?? edge);
      const expected = { ...settings, ...userSettings(edge) };
      const isSame = sameJson(after.settings ?? {}, expected) && after.drawnOnly === drawnOnly;
      const open = Object.keys(guessed).filter((key) => !Object.hasOwn(userSettings(edge), key));
      return isSame || open.length === 0 ? [] : confirmModeled(before, edge, open);
    });
    if (pinned.length === 0) return inferred;
    current = withEdges(current, pinned);
  }
  return updateGuesses(before, current);
}

function withEdges(design: Design, edges: readonly DesignEdge[]): Design {
  return { ...design, edges: new Map([...design.edges, ...edges.map((edge) => [edge.id, edge] as const)]) };
}

/** Replaces a guess with explicit values, and returns the design after inference. */
export const replaceGuess: Command<Decision> = (design, { type, record, values }) => {
  if (isTraitGuess(type)) return setTraits(design, { of: guessTableOf(type), id: record, traits: values });
  if (type === "connection") return replaceTraffic(design, record, values);
  const outcome =
    type === "rate"
      ? replaceMix(design, record, values)
      : type === "targets" || type === "set"
        ? replaceTargetGroups(design, values)
        : replaceComponent(design, record, values);
  return outcome.ok ? succeed(updateGuesses(design, outcome.value)) : outcome;
};

function replaceTargetGroups(design: Design, groups: Settings): CommandResult {
  let outcome: CommandResult = succeed(design);
  for (const [id, group] of Object.entries(groups))
    if (outcome.ok) outcome = setEdgeSetting(outcome.value, { id, key: "targetGroup", value: group ?? undefined });
  return outcome;
}

function replaceMix(design: Design, id: string, values: Settings): CommandResult {
  const [rate, mix] = [findSingleRate(design, id), mixes.find((candidate) => candidate === values["mix"])];
  if (rate === undefined || mix === undefined) return rejectUnknownId("journeys", id);
  const journeys = new Map(withMixes(design.journeys, new Map([[rate, mix]])));
  for (const journey of [journeys.get(id), journeys.get(rate.writeJourneyId)])
    if (journey !== undefined) journeys.set(journey.id, confirmAll(journey));
  return succeed(clearBrokenLinks({ ...design, journeys }));
}

function replaceComponent(design: Design, id: string, values: Settings): CommandResult {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  if (typeof values["kind"] === "string") return changeKind(design, { id, kind: values["kind"], kinds: kindDirectory });
  const nodes = new Map(design.nodes).set(id, confirmGuesses(node, Object.keys(values)));
  return setSettings({ ...design, nodes }, { id, settings: { ...node.settings, ...values }, kinds: kindDirectory });
}

/**
 * Edge settings that leave traffic unchanged. Storing one prevents another inference rule from guessing that setting.
 */
const neutral: Settings = { condition: "always", calls: 1, batch: 1 };

function replaceTraffic(design: Design, id: string, values: Settings): CommandResult {
  let outcome = storeValues(preservePeerSplit(design, id, values), id, values);
  for (let round = 0; outcome.ok && round < maxRounds; round += 1) {
    const inferred = updateGuesses(design, outcome.value);
    const edge = inferred.edges.get(id);
    if (edge === undefined) return succeed(inferred);
    const reguessed = trafficKeys(inferred, edge).flatMap((key) => {
      const value = neutral[key] ?? edge.settings?.[key];
      return value === undefined ? [] : [[key, value] as const];
    });
    if (reguessed.length === 0) return succeed(inferred);
    outcome = storeValues(inferred, id, Object.fromEntries(reguessed));
  }
  return outcome.ok ? succeed(updateGuesses(design, outcome.value)) : outcome;
}

/**
 * Makes a guessed traffic split explicit for all of the caller's connections. Inference splits traffic only if none has
 * an explicit percentage, so editing one would otherwise reset the others to 100%.
 */
function preservePeerSplit(design: Design, id: string, { calls }: Settings): Design {
  const edge = design.edges.get(id);
  const isSplit = (call: DesignEdge): boolean =>
    call.guessed?.["calls"] === "split" && trafficKeys(design, call).includes("calls");
  if (edge === undefined || !isSplit(edge) || calls === 1) return design;
  const peers = [...design.edges.values()].filter((peer) => peer.source === edge.source && isSplit(peer));
  return withEdges(
    design,
    peers.map((peer) => confirmGuesses(peer, ["calls"])),
  );
}

function storeValues(design: Design, id: string, { drawnOnly, ...settings }: Settings): CommandResult {
  let outcome =
    typeof drawnOnly === "boolean" ? setDrawnOnly(design, { id, drawnOnly, kinds: kindDirectory }) : succeed(design);
  for (const [key, value] of Object.entries(settings))
    if (outcome.ok) outcome = setEdgeSetting(outcome.value, { id, key, value });
  return outcome;
}
