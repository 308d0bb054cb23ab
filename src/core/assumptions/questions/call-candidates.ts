import { journeyCallsOf } from "#src/core/compile/journey-calls.ts";
import type { ResolvedEdge } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { competingCalls } from "#src/core/inference/rules/weighted-calls.ts";
import { edgeUsesOf, isCallerListed, reachedBy } from "#src/core/metrics/edge-uses.ts";
import { sum, sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatCount, formatPercent } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";
import { callsAt, sketchCaller } from "../component-connections.ts";
import { conditionLabels, formatCalls } from "../guessed-traffic.ts";
import type { ImpactEstimator } from "./impact.ts";
import type { Candidate, Option, StatedCall } from "./question.ts";

/** Lists the open decisions about where each component sends its requests. */
export function callCandidates(state: SolvedState, estimator: ImpactEstimator): readonly Candidate[] {
  const { design, analysis } = state;
  return analysis.compiled.resolved.outgoing.flatMap((outgoing) => {
    const calls = outgoing.filter(
      ({ edge, mode, condition }) => design.edges.has(edge.id) && mode !== "replication" && condition !== "fallback",
    );
    const source = calls[0]?.source;
    if (source === undefined) return [];
    const { role, category } = source.kind;
    // A data store sends its changes, and a shard router follows the keys.
    if (role === "store" || (role === "router" && category === "data")) return [];
    const routed = sketchCaller(design, source.node.id)?.outgoing.filter((call) => competingCalls(call).length > 0);
    const weighted = calls.filter(({ edge }) => routed?.some(({ record }) => record.id === edge.id));
    // Any other caller splits its requests with fractions that add up to 1.
    const fractions = calls.filter((call) => Number(call.calls) < 1);
    const isSplit = Math.abs(sumBy(fractions, (call) => Number(call.calls)) - 1) < 1e-6;
    const choices = isSplit ? fractions : weighted.filter(({ isAdmissionCheck }) => !isAdmissionCheck);
    // A router or client passes every request to its only target. A cache gets a hit ratio question instead.
    const others = calls.filter(
      (call) =>
        (role === "server" || calls.length > 1 || (role === "broker" && call.primary.kind.role === "store")) &&
        call.target.kind.role !== "cache" &&
        !choices.includes(call) &&
        isOpen(design, call.edge),
    );
    return [
      ...routingCandidates(state, estimator, choices),
      ...others.flatMap((call) => shareCandidate(state, estimator, call, calls, weighted.includes(call)) ?? []),
    ];
  });
}

/** Whether the user left a connection's traffic to inference. Text can't tell parallel connections apart. */
function isOpen(design: Design, edge: DesignEdge): boolean {
  const stated = userSettings(edge);
  return (
    edge.guessed !== undefined &&
    !["calls", "weight", "condition", "batch"].some((key) => key in stated) &&
    callsAt(design, "source", edge.source).filter(({ target }) => target === edge.target).length === 1
  );
}

/** How likely it is that only some of a service's requests call a component with this role. */
const doubtByRole: Readonly<Record<string, number>> = { external: 0.9, broker: 0.6, server: 0.5, store: 0.7 };

function shareDoubt(call: ResolvedEdge, siblings: readonly ResolvedEdge[]): number {
  const { source, target, primary } = call;
  if (source.kind.role === "broker") return 0.25;
  // Most requests need a component's only call, and its first data store.
  const isMain =
    siblings.length === 1 || siblings.find((each) => each.primary.kind.role === "store")?.primary === primary;
  return isMain || source.kind.role === "source" ? 0.1 : (doubtByRole[target.kind.role] ?? 0.1);
}

function callOption(design: Design, { source, target }: DesignEdge, call: Omit<StatedCall, "target">): Option {
  const { condition = "always", share = 1, batch } = call;
  const label = [
    share !== 1 && formatCalls(design, share),
    (condition !== "always" || share === 1) && conditionLabels[condition],
  ];
  return {
    label: batch === undefined ? capitalize(label.filter(Boolean).join(", ")) : formatCount(batch),
    statement: { type: "calls", node: source, calls: [{ target, ...call }] },
  };
}

function shareCandidate(
  { design, report }: SolvedState,
  estimator: ImpactEstimator,
  call: ResolvedEdge,
  siblings: readonly ResolvedEdge[],
  isCount: boolean,
): Candidate | null {
  const { edge, source, primary, batch } = call;
  const { calls = 1 } = edge.settings ?? {};
  const solved = itemById(report.edges, edge.id);
  // A typed path or a route decides which journeys make the call, and a percentage would replace that.
  if (solved === undefined || typeof calls !== "number" || isCallerListed(design, edge.source)) return null;
  const [caller, callee] = nodeNames(design, [edge.source, edge.target]);
  const [condition = "always", cache = edge.source] = solved.condition.split(" of ");
  const incoming = callsAt(design, "target", edge.source);
  const requests = sumBy(incoming, ({ id }) => estimator.rateOf(id)) || solved.callsPerSecond;
  const ask = (question: string, doubt: number, answers: readonly Omit<StatedCall, "target">[]): Candidate => {
    const type = answers[0]?.batch === undefined ? "share" : "batch";
    const options = new Map(
      answers.map((answer) => callOption(design, edge, { ...answer, isCount })).map((each) => [each.label, each]),
    );
    return {
      id: `call:${edge.id}`,
      type,
      question,
      nodes: [edge.source, edge.target],
      edges: [edge.id],
      options: [...options.values()].slice(0, 4),
      doubt,
      impact: Math.max(...[requests, requests / 100].map((rate) => estimator.ofRates([[edge.id, rate]]))),
    };
  };
  const isNarrowed = calls !== 1 || condition !== "always";
  const isConsumer = source.kind.category === "messaging" || source.kind.role === "broker" || source.kind.id === "worker";
  if (batch > 1 || (isConsumer && primary.kind.role === "store" && !isNarrowed)) {
    const sizes = unique([batch, 1, 100, 1000]).slice(0, 3);
    const question = `How many records does ${caller} send to ${callee} per call?`;
    return ask(
      question,
      0.4,
      sizes.map((size) => ({ batch: size })),
    );
  }
  const assumed = calls === 1 ? { condition } : { condition, share: calls };
  // A condition alone would keep a guessed share.
  const once = calls === 1 ? {} : { share: 1 };
  const always = { condition: "always", ...once };
  if (cache !== edge.source) {
    const question = `Does a hit in ${nodeName(design, cache)} save the call from ${caller} to ${callee}?`;
    const isShared = siblings.filter((other) => other.condition === "miss").length > 1;
    return ask(question, isShared ? 0.6 : 0.3, [assumed, always, { share: 0.1 }]);
  }
  const isMixed = new Set(edgeUsesOf(design, edge).map(({ journey }) => journey.operation ?? "read")).size > 1;
  const answers = [assumed, always, ...(isMixed ? [{ condition: "write", ...once }] : []), { share: 0.1 }, { share: 0.01 }];
  return ask(`How often does ${caller} call ${callee}?`, shareDoubt(call, siblings) / (isNarrowed ? 2 : 1), answers);
}

/** The share of a router's requests that an answer gives to its main target. */
const mainShare = 0.8;

/** Asks once for a router's split if it treats all journeys alike, and otherwise once per journey. */
function routingCandidates(
  { design, catalog, report }: SolvedState,
  estimator: ImpactEstimator,
  choices: readonly ResolvedEdge[],
): readonly Candidate[] {
  const open = choices.flatMap(({ edge }) => (isOpen(design, edge) ? edge : []));
  const router = open[0]?.source;
  const areCopies = new Set(choices.map(({ copyGroup }) => copyGroup)).size === 1;
  if (router === undefined || open.length < 2 || areCopies) return [];
  const journeys = [...design.journeys.values()].filter(({ id }) => reachedBy(design, id).has(router));
  const usedBy = ({ id }: Journey): readonly DesignEdge[] =>
    open.filter((edge) => journeyCallsOf(design, catalog, id, router).some((call) => call.edge === edge.id));
  const isNamed = ({ id, source, operation }: Journey): boolean =>
    journeys.some((other) => other.id !== id && other.source === source && other.operation === operation);
  const subjects = { nodes: [router, ...open.map(({ target }) => target)], edges: open.map(({ id }) => id) };
  const nameOf = ({ target }: DesignEdge): string => nodeName(design, target);
  if (journeys.every((each) => !each.route && !isNamed(each) && usedBy(each).length === open.length)) {
    const total = sumBy(choices, ({ edge }) => estimator.rateOf(edge.id));
    if (total === 0) return [];
    const shares = open.map(({ id }) => estimator.rateOf(id) / total);
    const favor = (main: DesignEdge): readonly number[] =>
      open.map((edge) => sum(shares) * (edge === main ? mainShare : (1 - mainShare) / (open.length - 1)));
    const option = (label: string, split: readonly number[]): Option => ({
      label,
      statement: { type: "calls", node: router, calls: withShares(open, split) },
    });
    const mains = open.slice(0, 3);
    return [
      {
        id: `split:${router}`,
        type: "split",
        question: `How does ${nodeName(design, router)} split its requests?`,
        ...subjects,
        options: [
          option(shares.map((share) => formatPercent(share)).join(", "), shares),
          ...mains.map((main) => option(`Mostly to ${nameOf(main)}`, favor(main))),
        ],
        doubt: 1,
        impact: Math.max(
          ...mains.map((main) =>
            estimator.ofRates(favor(main).map((share, index) => [subjects.edges[index] ?? "", share * total])),
          ),
        ),
      },
    ];
  }
  return journeys.flatMap((journey): Candidate | readonly [] => {
    const { id, source, operation = "read", route } = journey;
    const used = usedBy(journey);
    // A typed path excludes the router's other targets.
    const possible = open.filter((edge) => used.includes(edge) || edge.guessed?.["calls"] !== "path");
    const isElsewhere = journeyCallsOf(design, catalog, id, router).some((call) =>
      choices.some(({ edge }) => edge.id === call.edge && !open.includes(edge)),
    );
    if (route !== undefined || isElsewhere || used.length === 0 || possible.length < 2) return [];
    const rate = itemById(report.journeys, id)?.offeredPerSecond ?? 0;
    const option = (label: string, calls: readonly StatedCall[]): Option => ({
      label,
      statement: { type: "calls", node: source, journey: id, calls },
    });
    const only = (edge: DesignEdge): Option => option(nameOf(edge), [{ target: edge.target }]);
    const isSplit = used.length > 1;
    const others = (isSplit ? used : possible.filter((edge) => edge !== used[0])).slice(0, 3);
    const moved = (to: DesignEdge) =>
      possible.map((edge) => {
        const share = Number(edge === to) - Number(used.includes(edge)) / used.length;
        return [edge.id, Math.max(0, estimator.rateOf(edge.id) + rate * share)] as const;
      });
    const even = withShares(used, Array(used.length).fill(1 / used.length));
    const traffic = isNamed(journey) ? journeyName(design, id) : `${operation}s from ${nodeName(design, source)}`;
    return {
      id: `journey:${router}:${id}`,
      type: "journey",
      question: `Which service handles ${traffic}?`,
      ...subjects,
      options: [
        ...(isSplit ? [option(`Split among ${used.length} services`, even)] : used.map(only)),
        ...others.map(only),
      ],
      doubt: isSplit ? 1 : 0.25,
      impact: Math.max(...others.map((edge) => estimator.ofRates(moved(edge)))),
    };
  });
}

/** Rounds shares for display. The first takes the remainder, so that their total stays the same. */
function withShares(edges: readonly DesignEdge[], shares: readonly number[]): readonly StatedCall[] {
  const rest = shares.slice(1).map((share) => roundToDigits(share, 3));
  const rounded = [roundToDigits(sum(shares), 4) - sum(rest), ...rest];
  return edges.map(({ target }, index) => ({ target, share: rounded[index] ?? 0 }));
}
