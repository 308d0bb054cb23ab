import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { createSketch, depthsFrom, forwards, isService, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { suggestConnections } from "#src/analysis/inference/suggest-connections.ts";
import { type Tier, tierOfKind } from "#src/analysis/inference/tiers.ts";
import { guessedFlowOf } from "#src/analysis/metrics/guessed-flow.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { journeysFrom } from "#src/core/design/queries.ts";
import { descending, excluding, idsOf, sum, sumBy } from "#src/core/util/collections.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { otherPercentage } from "./other-answer.ts";
import type { Candidate, Option } from "./question.ts";

/** Lists the questions that confirm an import's senders, entries, and missing or inferred connections. */
export function flowCandidates({ design, report }: SolvedState): readonly Candidate[] {
  const { senders, uncalled, edges } = guessedFlowOf(design, report);
  const byCaller = (mark: DesignEdge["unconfirmed"]) => [
    ...Map.groupBy(
      edges.filter(({ unconfirmed }) => unconfirmed === mark),
      ({ source }) => source,
    ),
  ];
  return [
    ...(senders.length > 0 ? [senderCandidate(design, idsOf(senders))] : []),
    ...byCaller("entry").map(([client, own]) => entryCandidate(design, client, own)),
    ...[...Map.groupBy(uncalled, ({ kind }) => tierOfKind(kind))].flatMap(([tier, nodes]) =>
      callerCandidate(design, tier, idsOf(nodes)),
    ),
    ...byCaller("call").map(([caller, own]) => connectionCandidate(design, caller, own)),
  ];
}

/** No estimate can show what a wrong flow hides. */
const decidesAll = { doubt: 1, impact: 1 };

const sketchNodes = (design: Design): readonly SketchNode[] => [
  ...createSketch(design, [...design.journeys.values()], { keepsGuesses: true }).nodes.values(),
];

function senderCandidate(design: Design, nodes: readonly string[]): Candidate {
  const rates = nodes.map((id) => sumBy(journeysFrom(design, id), (journey) => journeyRatePerSecond(design, journey)));
  const names = joinWithAnd(nodeNames(design, nodes));
  const total = sum(rates);
  const option = (label: string, rateOf: (id: string, index: number) => number): Option => ({
    label,
    statement: { type: "totals", rates: nodes.map((id, index) => [id, roundToDigits(rateOf(id, index), 8)]) },
  });
  const only = (sender: string): Option =>
    option(`Only ${nodeName(design, sender)}`, (id) => (id === sender ? total : 0));
  return {
    ...decidesAll,
    id: "senders",
    type: "entry",
    question: "Who sends the traffic?",
    reason: `The source has no rates, so the import gave the traffic to ${names}.`,
    other: { ...otherPercentage(option("", () => total).statement), label: `Percentages for ${names}` },
    nodes,
    edges: [],
    options: [
      option(rates.map((rate) => formatPercent(rate / total)).join(", "), (_, index) => Number(rates[index])),
      ...nodes.slice(0, nodes.length > 1 ? 3 : 0).map(only),
    ],
  };
}

const targetsOf = (edges: readonly DesignEdge[]): readonly string[] => edges.map(({ target }) => target);

/** States that a component calls `targets`, and none of the other `guessed` ones. */
function callsOnly(label: string, node: string, guessed: readonly string[], targets: readonly string[]): Option {
  const rejected = excluding(guessed, targets).map((target) => ({ target, share: 0, isCount: true }));
  return { label, statement: { type: "calls", node, calls: [...rejected, ...targets.map((target) => ({ target }))] } };
}

function entryCandidate(design: Design, client: string, edges: readonly DesignEdge[]): Candidate {
  const entries = targetsOf(edges);
  const enterAt = (...ids: readonly string[]): Option =>
    callsOnly(formatNameList(nodeNames(design, ids)), client, entries, ids);
  const others = sketchNodes(design).filter(
    ({ role, kind, record }) =>
      role !== "source" &&
      role !== "container" &&
      !/^(?:internet|nat)-gateway$/.test(kind) &&
      record.id !== entries.join(),
  );
  // An entry takes requests, gets no work from a queue or a schedule, and has much of the design behind it.
  const plausible = others
    .filter((node) => forwards(node) || isService(node))
    .filter(({ incoming }) => !incoming[0] || incoming.some(({ source }) => forwards(source) || isService(source)))
    .map((node) => ({ id: node.record.id, reach: depthsFrom([node]).size }))
    .sort(descending(({ reach }) => reach));
  const uncalled = others.filter(({ kind, incoming }) => tierOfKind(kind) === "app" && incoming.length === 0);
  const all = uncalled.length > 0 ? [enterAt(...entries, ...uncalled.map(({ record }) => record.id))] : [];
  return {
    ...decidesAll,
    id: `entry:${client}`,
    type: "entry",
    question: `Where do requests from ${nodeName(design, client)} enter?`,
    reason: "The import chose the entry, and every result depends on it.",
    choices: others.map(({ record }) => enterAt(record.id)),
    nodes: [client, ...entries],
    edges: idsOf(edges),
    options: [enterAt(...entries), ...all, ...plausible.map(({ id }) => enterAt(id))].slice(0, 4),
  };
}

/** Asks once for all idle components of a tier, which usually share a caller. */
function callerCandidate(design: Design, tier: Tier, idle: readonly string[]): Candidate | [] {
  const reached = depthsFrom(sketchNodes(design).filter(({ hasJourney }) => hasJourney));
  const callers = [...reached.keys()]
    .filter((node) => forwards(node) || isService(node) || node.role === "broker")
    .reverse();
  if (callers[0] === undefined) return [];
  const suggested = suggestConnections(design).flatMap(({ source, target }) =>
    idle.includes(target.record.id) ? source.record : [],
  );
  // After a suggested caller, the likeliest one already calls similar components.
  const scoreOf = ({ record, outgoing }: SketchNode): number =>
    suggested.includes(record)
      ? design.edges.size
      : outgoing.filter(({ target }) => tierOfKind(target.kind) === tier).length;
  const choices = callers.toSorted(descending(scoreOf)).map(
    ({ record: { id } }): Option => ({
      label: nodeName(design, id),
      statement: { type: "calls", node: id, calls: idle.map((target) => ({ target })), asksCaller: true },
    }),
  );
  return {
    ...decidesAll,
    id: `callers:${tier}`,
    type: "connection",
    question: `Who calls ${formatNameList(nodeNames(design, idle))}?`,
    reason: "The source shows no caller, so the results leave out that traffic.",
    choices,
    nodes: idle,
    edges: [],
    options: [callsOnly("Nothing", callers[0].record.id, idle, []), ...choices.slice(0, 3)],
  };
}

function connectionCandidate(design: Design, caller: string, edges: readonly DesignEdge[]): Candidate {
  const targets = targetsOf(edges);
  const option = (label: string, ...kept: readonly string[]): Option => callsOnly(label, caller, targets, kept);
  const singles = targets.slice(0, targets.length > 1 ? 2 : 0).map((id) => option(`Only ${nodeName(design, id)}`, id));
  return {
    id: `connections:${caller}`,
    type: "connection",
    question: `Does ${nodeName(design, caller)} call ${formatNameList(nodeNames(design, targets))}?`,
    reason: "The source doesn't state this, so the import guessed it.",
    doubt: 0.3,
    impact: 1,
    nodes: [caller, ...targets],
    edges: idsOf(edges),
    options: [option("Yes", ...targets), ...singles, option("No")],
  };
}
