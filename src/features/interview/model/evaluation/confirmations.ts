import { catalog } from "#library/catalog.ts";
import { traceRouting } from "#src/analysis/compile/trace-routing.ts";
import { type JourneySteps, journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeNames } from "#src/core/design/names.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { findById, isSubset, unique } from "#src/core/util/collections.ts";
import { entitiesOf, placementId, roleName } from "../questions/question-entities.ts";
import { candidate, type Recording, specOf } from "../recording/recording.ts";
import { designAfter, lastDesign } from "../recording/replay.ts";
import type { EventOf, InterviewEventData } from "../round/events.ts";
import { type Round, roundOf } from "../round/interview-round.ts";
import { listKeyIdeaAnswers } from "../round/key-idea-question.ts";
import type { TargetedCurveball } from "../round/prompt-state.ts";
import { wholeRouteOf } from "../routes/whole-route.ts";
import { type Placement, placeEntities, possibleHolders, primaryOf } from "./entities/place-entities.ts";
import { isHandler } from "./node-queries.ts";
import { candidatesForRole, withThirdParties } from "./roles/match-roles.ts";
import { tracePaths } from "./sketch/trace-paths.ts";
import type { Confirmations } from "./sketch-reading.ts";

export interface PathState {
  readonly journey: string;
  /**
   * - `missing`: the journey reaches only clients and routers, so there's nothing to confirm.
   * - `changed`: an edit changed the path after it was confirmed.
   * - `invalid`: an error in the diagram prevents tracing the path.
   */
  readonly status: "missing" | "unconfirmed" | "changed" | "confirmed" | "invalid";
  /** Null if the status is `missing` or `invalid`. */
  readonly path: JourneySteps | null;
}

/** Guesses count as confirmed if the recording says so, and once a person has led the interview. */
const requiresConfirmation = ({ assumesRoutes, events }: Recording): boolean =>
  !assumesRoutes && !events.some((event) => event.type === "lead" && event.isLed);

function tracePath(design: Design, journey: string): JourneySteps | "missing" | "invalid" {
  const routing = traceRouting(design, catalog);
  if (!routing.ok) return "invalid";
  const flow = findById(routing.value.journeys, journey)?.flow;

  if (flow?.nodes.some((id) => isHandler(design, id)) !== true) return "missing";
  // A database's replica settings add connections that the diagram doesn't have.
  return journeySteps({ ...flow, edges: flow.edges.filter((id) => design.edges.has(id)) });
}

/** Returns the IDs of a path's nodes and edges. Those of the initial design need no confirmation. */
function confirmedIdsOf({ start }: Recording, round: Round, journey: string): readonly string[] | null {
  const event = round.paths.get(journey);
  if (event !== undefined) return [...event.nodes, ...event.edges];
  const given = tracePath(start, journey);
  return typeof given === "string" ? null : [...given.nodeIds, ...given.edgeIds];
}

/** Returns the state of each journey that the question requires. */
export function listPaths(recording: Recording, design: Design, round: Round): readonly PathState[] {
  return [...specOf(recording, design).journeys.keys()].map((journey): PathState => {
    const path = tracePath(design, journey);
    if (typeof path === "string") return { journey, status: path, path: null };
    if (!requiresConfirmation(recording)) return { journey, status: "confirmed", path };
    const ids = confirmedIdsOf(recording, round, journey);
    if (ids === null) return { journey, status: "unconfirmed", path };
    const isSame =
      ids.length === path.nodeIds.size + path.edgeIds.size &&
      ids.every((id) => path.nodeIds.has(id) || path.edgeIds.has(id));
    return { journey, status: isSame ? "confirmed" : "changed", path };
  });
}

const nodesOnPaths = (paths: readonly PathState[]): readonly string[] =>
  unique(paths.flatMap(({ path }) => [...(path?.nodeIds ?? [])]));

export const needsConfirmation = ({ status }: PathState): boolean => status === "unconfirmed" || status === "changed";

/** Returns the event that confirms the calls that a journey makes in this design. */
export function confirmPathEvent(design: Design, journey: string): Extract<InterviewEventData, { type: "path" }> {
  const path = tracePath(design, journey);
  const [nodes, edges] = typeof path === "string" ? [[], []] : [[...path.nodeIds], [...path.edgeIds]];
  return { type: "path", journey, nodes, edges, route: wholeRouteOf(design, journey) };
}

export function countConfirmations({ events }: Recording): number {
  const confirmed = events.filter(({ type }) => ["path", "role", "rate"].includes(type));
  return confirmed.length + listKeyIdeaAnswers(roundOf(events)).length;
}

/** Returns a sentence for each correction that the score uses. */
export function describeCorrections(recording: Recording): readonly string[] {
  const { paths, roles } = roundOf(recording.events);
  const corrections = [...paths.values(), ...roles.values()].filter(({ isCorrection }) => isCorrection);
  return corrections.map((event) => {
    const subject =
      event.type === "path"
        ? `route of ${journeyPhrase(specOf(recording), event.journey)}`
        : `role "${roleName(recording.question, event.role)}"`;
    const names = nodeNames(lastDesign(recording), event.nodes).join(", ") || "none";
    return `The ${event.by === candidate ? "candidate" : "interviewer"} corrected the ${subject}: ${names}.`;
  });
}

/** Returns false if the answer is outdated: its component was deleted, or another that could fill the role was added. */
function isCurrent(
  design: Design,
  candidates: readonly string[],
  { nodes, among }: EventOf<"role">,
  round: Round,
): boolean {
  // After a failure, a similar new component is its replica or fallback.
  const isSettled = nodes.length > 0 && round.curveballs.size > 0;
  const rivals = candidates.filter((id) => primaryOf(design, id) === undefined);
  return nodes.every((id) => design.nodes.has(id)) && (isSettled || isSubset(rivals, among));
}

/**
 * Returns what the candidate has confirmed about this design, or undefined if every guess counts as confirmed. A journey
 * without a path counts as confirmed, so that it fails its conditions instead of leaving them undecided.
 */
export function confirmationsOf(
  recording: Recording,
  design: Design,
  round: Round = roundOf(recording.events),
): Confirmations | undefined {
  const keyIdeas = listKeyIdeaAnswers(round);
  const answerCount = round.roles.size + round.rates.size + keyIdeas.length;
  if (!requiresConfirmation(recording) && answerCount === 0) return undefined;
  const { question } = recording;
  const candidatesById = new Map([
    ...(question.roles ?? []).map((role) => [role.id, candidatesForRole(design, role)] as const),
    ...entitiesOf(question).map((entity) => [placementId(entity), possibleHolders(design, entity)] as const),
  ]);
  const paths = listPaths(recording, design, round);
  const routed = nodesOnPaths(paths);
  const answers = [...candidatesById].flatMap(([id, candidates]) => {
    const event = round.roles.get(id);
    if (event === undefined) return [];
    // A store that no route uses must not move a confirmed suggestion.
    const rivals = event.isSuggested ? candidates.filter((node) => routed.includes(node)) : candidates;
    return isCurrent(design, rivals, event, round) ? event : [];
  });
  const nodesByRole = (events: readonly EventOf<"role">[]): Confirmations["roles"] =>
    Object.fromEntries(events.map(({ role, nodes }) => [role, nodes]));
  return {
    journeys: paths
      .filter(({ status }) => status === "confirmed" || status === "missing")
      .map(({ journey }) => journey),
    roles: nodesByRole(answers.filter(({ isSuggested }) => !isSuggested)),
    suggestedStores: nodesByRole(answers.filter(({ isSuggested }) => isSuggested)),
    rates: [...round.rates.values()],
    acceptsStores: requiresConfirmation(recording),
    keyIdeas,
  };
}

/** Returns the past failures that the design survived. A component that was drawn after one isn't part of its repair. */
export function repairsOf({ start, events }: Recording, design: Design): readonly TargetedCurveball[] {
  const round = roundOf(events);
  return [...round.curveballs.values()].flatMap(({ curveball, effects, recoveredAtMs, endedAtMs }) => {
    const endMs = endedAtMs ?? round.endedAtMs;
    if (recoveredAtMs === null || endMs === null || !curveball.journey || !curveball.among) return [];
    const { nodes } = designAfter(
      start,
      events.filter(({ atMs }) => atMs <= Math.max(endMs, recoveredAtMs)),
    );
    const later = [...design.nodes.keys()].filter((id) => !nodes.has(id));
    return { curveball: { ...curveball, among: [...curveball.among, ...later] }, effects };
  });
}

/** Returns where the question's entities live. An entity is listed once the diagram has a store that could hold it. */
export function listPlacements(recording: Recording, drawn: Design, round: Round): readonly Placement[] {
  const { question } = recording;
  if (question.roles === undefined) return [];
  const design = withThirdParties(withoutShapes(drawn), question.roles);
  const confirmations = confirmationsOf(recording, drawn, round);
  const paths = tracePaths(design, [...specOf(recording, drawn).journeys.keys()], confirmations) ?? [];
  return placeEntities({ design, question, paths, confirmations }).filter(
    ({ entity, holders }) => holders.length + possibleHolders(design, entity).length > 0,
  );
}

/**
 * Returns the events that store the suggested holders, so that later edits don't move them. A missing or unsuitable
 * store isn't stored, because the edit that fixes it has to move the entity.
 */
export function confirmPlacementEvents(
  recording: Recording,
  design: Design,
  round: Round,
): readonly InterviewEventData[] {
  const paths = listPaths(recording, design, round);
  if (paths.some(({ path }) => path === null)) return [];
  const among = nodesOnPaths(paths);
  const stored = confirmationsOf(recording, design, round)?.suggestedStores ?? {};
  return listPlacements(recording, design, round).flatMap(({ entity, holders, isAnswered, suits }) => {
    const role = placementId(entity);
    const isOpen = !isAnswered && !Object.hasOwn(stored, role);
    return isOpen && holders.some(suits) ? { type: "role", role, nodes: holders, among, isSuggested: true } : [];
  });
}
