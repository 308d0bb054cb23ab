import { kindDirectory as kinds } from "#library/catalog.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { checkTraffic, type TrafficCheck, type TrafficProblem } from "#src/analysis/inference/check-traffic.ts";
import { presetForName } from "#src/analysis/inference/names/preset-for-name.ts";
import { typedShare } from "#src/analysis/inference/rules/weighted-calls.ts";
import { behindPooler, isStore, type SketchEdge, type SketchNode } from "#src/analysis/inference/sketch.ts";
import { type SuggestedCall, suggestConnections } from "#src/analysis/inference/suggest-connections.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import { setProduct } from "#src/core/design/commands/node-commands.ts";
import { reconnectEdge, reverseEdge } from "#src/core/design/commands/rewire-commands.ts";
import { setEdgeSetting, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design, JsonValue } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { journeyRequests, recordName } from "#src/core/design/names.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { capitalize, formatPercent } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { applySuggestion } from "./apply-suggestion.ts";
import { missedCallWarnings } from "./missed-call-warnings.ts";
import { rateWarnings } from "./rate-warnings.ts";

type Edit = (design: Design) => CommandResult;

interface Description {
  readonly message: string;
  /** The most likely fix, as an instruction. */
  readonly fix: string;
  /** Applies the fix. Absent if the user must choose something first. */
  readonly apply?: Edit;
}

export interface TrafficWarning extends Description {
  readonly check: TrafficCheck | "unmet-rate";
  /** A hint describes something that is normal in an unfinished sketch. */
  readonly level: "warning" | "hint";
  readonly nodes: readonly string[];
  readonly edges: readonly string[];
}

/** Describes the failed traffic checks, except for those that a risk already reports. */
export function trafficWarnings(design: Design): readonly TrafficWarning[] {
  const problems = checkTraffic(design);
  const suggestions = suggestConnections(design).filter(
    (suggestion) =>
      isWorthWarning(suggestion) && !problems.some(({ node }) => node.record.id === suggestion.target.record.id),
  );
  const warnings = problems.flatMap((problem): TrafficWarning[] => {
    const { check, node, edges } = problem;
    const isEffect =
      check === "unreached" && problems.some((other) => other.check === "dead-end" && other.node === edges[0]?.source);
    const description = isEffect ? null : describe(design, problem);
    if (description === null) return [];
    return [
      { check, level: "warning", nodes: [node.record.id], edges: edges.map(({ record }) => record.id), ...description },
    ];
  });
  for (const suggestion of suggestions) {
    const warning = describeSuggestion(suggestion);
    const deadEnd = warnings.find(
      ({ check, nodes, apply }) =>
        check === "dead-end" && nodes[0] === suggestion.source.record.id && apply === undefined,
    );
    if (deadEnd === undefined) warnings.push(warning);
    else Object.assign(deadEnd, { fix: warning.fix, apply: warning.apply });
  }
  const unwritten = problems.filter(({ check, node }) => check === "unwritten" && node.record.guessed !== undefined);
  if (unwritten.length > 0) {
    warnings.push({
      check: "unwritten",
      level: "hint",
      nodes: unwritten.map(({ node }) => node.record.id),
      edges: [],
      message: `Nothing writes to ${formatNameList(unwritten.map(({ node }) => nameOf(node)))}.`,
      fix: "To include the load of writes, add a write journey",
    });
  }
  const missed = missedCallWarnings(design);
  // A missed call's warning names the cause of an unreached component.
  const isExplained = ({ check, edges }: TrafficWarning): boolean =>
    check === "unreached" && missed.some((other) => other.edges.some((id) => edges.includes(id)));
  return [...rateWarnings(design), ...missed, ...warnings.filter((warning) => !isExplained(warning))];
}

export function formatTrafficWarnings(design: Design): readonly string[] {
  return trafficWarnings(design).map(({ level, message, fix }) => `Traffic ${level}: ${message} ${fix}.`);
}

/** A component without any connection was probably just added, so it gets no warning. */
function isWorthWarning({ target, reverses, isLikely }: SuggestedCall): boolean {
  return isLikely && target.record.guessed !== undefined && (reverses !== undefined || target.outgoing.length > 0);
}

function describeSuggestion(suggestion: SuggestedCall): TrafficWarning {
  const { source, target, reverses, reason } = suggestion;
  return {
    check: "unreached",
    level: "warning",
    nodes: [target.record.id],
    edges: reverses ? [reverses.record.id] : [],
    message: reverses ? `${reason}, but the connection points the other way.` : `${reason}.`,
    fix: reverses ? "Reverse the connection" : `Connect ${nameOf(source)} to ${nameOf(target)}`,
    apply: (current) => applySuggestion(current, suggestion),
  };
}

const nameOf = ({ record }: SketchNode): string => recordName(record);

const inOrder =
  (edits: readonly Edit[]): Edit =>
  (design) =>
    applyEach(design, edits, (current, edit) => edit(current));

const setOn = (edges: readonly SketchEdge[], key: string, value: JsonValue): Edit =>
  inOrder(
    edges.map(
      ({ record: { id } }) =>
        (design) =>
          setEdgeSetting(design, { id, key, value }),
    ),
  );

function describe(design: Design, { check, node, edges, journeys, hasCopies }: TrafficProblem): Description | null {
  const [name, [edge]] = [nameOf(node), edges];
  const targets = formatNameList(edges.map(({ target }) => nameOf(target)));
  if (check === "dead-end") {
    const requests = formatNameList(journeys.map((journey) => journeyRequests(design, journey.id)));
    const message = `${capitalize(requests)} end at ${name} and count as successful.`;
    if (edge === undefined) return { message, fix: `Connect ${name} to a service` };
    return edges.length > 1 || edge.values.has("calls") || node.listed.size > 0
      ? { message, fix: "Add one of its connections to each journey" }
      : { message, fix: `Send them to ${targets}`, apply: setOn(edges, "condition", "always") };
  }
  if (edge === undefined) return null;
  switch (check) {
    case "client-rate":
      return {
        message: `${targets} each get the full rate of ${name}.`,
        fix: "Split the rate evenly",
        apply: setOn(edges, "calls", 1 / edges.length),
      };
    case "percentages":
      return describePercentages(node, edges);
    case "dead-letter-share":
      return {
        message: `${targets} gets only the messages that fail, so the percentage from ${name} doesn't set its traffic.`,
        fix: "Put the percentage on a connection from the consumer",
      };
    case "write-behind":
      return {
        message: `${name} is write-behind, but writes still wait for ${targets}, because ${nameOf(edge.source)} calls it directly.`,
        fix: `Connect ${name} to ${targets} instead`,
        ...(edges.length === 1 && {
          apply: (current) => reconnectEdge(current, { id: edge.record.id, source: node.record.id, kinds }),
        }),
      };
    case "miss-without-cache":
      return {
        message: `${name} calls ${targets} on a cache miss, but it looks nothing up in a cache, so every request is a miss.`,
        fix: `Connect ${name} to a cache, or change the condition`,
      };
    case "unreached":
      return describeUnreached(edge);
    case "reversed-consumer":
      return {
        message: `${name} gets no messages, because its connection points to ${targets}.`,
        fix: "Reverse the connection",
        apply: (current) => reverseEdge(current, { id: edge.record.id, kinds }),
      };
    case "split-events": {
      const message = `${targets} each get only some of the events, because ${name} is a queue.`;
      // Pub/sub would also deliver each event to every copy of a service.
      return hasCopies === true
        ? { message, fix: "Give each service its own queue" }
        : {
            message,
            fix: "Change it to pub/sub",
            apply: (current) => changeToPubSub(current, node),
          };
    }
    case "unread-replica":
      return {
        message: `${name} never calls ${targets}, because it handles only writes and a replica accepts only reads.`,
        fix: "Make those calls reads",
        apply: setOn(edges, "operation", "read"),
      };
    case "unconnected-replica":
      return describeUnconnectedReplicas(node, edges);
    case "waits-for-background":
      return {
        message: `Requests block on ${name}, which looks like background work.`,
        fix: `Make the call from ${nameOf(edge.source)} async`,
        apply: setOn(edges, "mode", "asynchronous"),
      };
    case "remote-reads":
      return describeRemoteReads(edge, node);
    default:
      return null;
  }
}

function describePercentages(node: SketchNode, edges: readonly SketchEdge[]): Description {
  const total = sumBy(edges, (edge) => typedShare(edge) ?? 0);
  const start = `The percentages at ${nameOf(node)} add up to ${formatPercent(total)}`;
  const unmarked = edges.filter((edge) => typedShare(edge) === null).map(({ target }) => nameOf(target));
  if (unmarked.length > 0)
    return {
      message: `${start} without ${formatNameList(unmarked)}, so they can't apply as typed.`,
      fix: "Lower them",
    };
  const key = node.role === "cache" ? "calls" : "weight";
  return {
    message: `${start}, so ${total < 1 ? `the other ${formatPercent(1 - total)} of its requests end there` : "some of its requests make two calls"}.`,
    fix: "Make them add up to 100%",
    apply: inOrder(edges.map((edge) => setOn([edge], key, roundToDigits(Number(typedShare(edge)) / total, 6)))),
  };
}

function describeUnconnectedReplicas(primary: SketchNode, reads: readonly SketchEdge[]): Description {
  const replicas = unique(reads.map(({ target }) => behindPooler(target)));
  const names = formatNameList(replicas.map(nameOf));
  const problem = replicas.length > 1 ? "have no primary, so they get" : "has no primary, so it gets";
  return {
    message: `${names} ${problem} no writes and can't take over.`,
    fix: `Connect ${nameOf(primary)} to ${names}`,
    apply: (design) =>
      applyEach(design, replicas, (current, target) => applySuggestion(current, { source: primary, target })),
  };
}

function changeToPubSub(design: Design, { record: { id, product } }: SketchNode): CommandResult {
  const changed = changeComponentType(design, { id, kind: "pub-sub" });
  return changed.ok && product && presetForName(product, "pub-sub")
    ? setProduct(changed.value, { id, product })
    : changed;
}

/** The "Unused component" risk covers the components that no guess cuts off. */
function describeUnreached({ record, source, target }: SketchEdge): Description | null {
  if (!isGuessed(record, "condition") && !isGuessed(record, "calls")) return null;
  return isStore(source)
    ? {
        message: `No traffic reaches ${nameOf(target)}, because ${nameOf(source)} has no changes to send.`,
        fix: "Add a write journey",
      }
    : {
        message: `No traffic reaches ${nameOf(target)}.`,
        fix: `Add the connection from ${nameOf(source)} to a journey`,
      };
}

function describeRemoteReads(edge: SketchEdge, local: SketchNode): Description {
  const { source, target } = edge;
  const { id } = local.record;
  const text = {
    message: `${nameOf(source)} reads from another region, although ${nameOf(local)} is in its own.`,
    fix: `Read from ${nameOf(local)}`,
  };
  if (local === target)
    return { ...text, apply: (design) => setSetting(design, { id, key: "readFrom", value: "primary", kinds }) };
  const isPlain = !edge.values.has("condition") && !edge.values.has("calls");
  if (
    !isPlain ||
    local.role !== "replica" ||
    target.role === "replica" ||
    local.incoming.some((call) => call.source === source)
  )
    return text;
  const connect: Edit = (design) => applySuggestion(design, { source, target: local });
  return { ...text, apply: inOrder([connect, setOn([edge], "condition", "write")]) };
}
