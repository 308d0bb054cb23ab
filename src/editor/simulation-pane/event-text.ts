import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { appendTo, unique } from "#src/core/util/collections.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { edgeName } from "#src/core/what-if/format-effect.ts";

/** Identical events on several components at the same time, such as those from a zone outage. */
export interface EventGroup {
  readonly atSeconds: number;
  readonly type: SimulationLogEntry["type"];
  readonly events: readonly SimulationLogEntry[];
}

/** Groups events by time, type, and amount, in order of first occurrence. */
export function groupEvents(events: readonly SimulationLogEntry[]): readonly EventGroup[] {
  const groups = new Map<string, SimulationLogEntry[]>();
  for (const event of events) {
    const key = `${event.atSeconds} ${event.type} ${event.amount}`;
    appendTo(groups, key, event);
  }
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    return first === undefined ? [] : [{ atSeconds: first.atSeconds, type: first.type, events: group }];
  });
}

const maxNames = 3;

/** For example: "Link cache is down" or "Web A, Web B, Web C, and 6 more: down". */
export function describeEventGroup(design: Design, { events }: EventGroup): string {
  const [first] = events;
  if (first === undefined) return "";
  if (events.length === 1) return describeEvent(design, first);
  const names = unique(events.map((event) => eventTargetName(design, event)));
  const more = names.length - maxNames;
  const shown = more > 1 ? `${names.slice(0, maxNames).join(", ")}, and ${more} more` : names.join(", ");
  return `${shown}: ${describeEventType(design, first)}`;
}

/** Formats a chart marker's label, such as "Link cache down" or "8 components down". */
export function formatEventGroupLabel(design: Design, { events }: EventGroup): string {
  const [first] = events;
  if (first === undefined) return "";
  const target =
    events.length > 1
      ? `${events.length} ${first.edge === null ? "components" : "connections"}`
      : eventTargetName(design, first);
  return target === "" ? describeEvent(design, first) : `${target} ${describeEventType(design, first)}`;
}

/** Describes an event without its target, such as "down". */
function describeEventType(design: Design, event: SimulationLogEntry): string {
  const { type, amount } = event;
  switch (type) {
    case "down":
      return "down";
    case "up":
      return "recovered";
    case "slow":
      return `${formatMultiple(amount)} slower`;
    case "errors":
      return `${formatPercent(amount)} errors`;
    case "cold":
      return "flushed";
    case "partition":
      return "disconnected";
    case "ended":
      return "back to normal";
    case "ejected":
      return amount > 0 ? "instance out of rotation" : "out of rotation";
    case "readmitted":
      return amount > 0 ? "instance back in rotation" : "back in rotation";
    default:
      return describeEvent(design, event).replace(eventTargetName(design, event), "").trim();
  }
}

function eventTargetName(design: Design, { node, edge }: SimulationLogEntry): string {
  if (node !== null) return nodeName(design, node);
  return edge === null ? "" : edgeName(design, edge);
}

/** Describes an event in a sentence, such as "Link cache is down". */
function describeEvent(design: Design, event: SimulationLogEntry): string {
  const target = eventTargetName(design, event);
  const { type, amount } = event;
  switch (type) {
    case "down":
      return amount === 0 ? `${target} is down` : `${formatCountOf(amount, "instance")} of ${target} down`;
    case "up":
      return `${target} recovered`;
    case "slow":
      return `${target} is ${formatMultiple(amount)} slower`;
    case "errors":
      return `${formatPercent(amount)} of requests to ${target} fail`;
    case "cold":
      return `${target} is flushed`;
    case "traffic":
      return `Load ${formatMultiple(amount)}`;
    case "partition":
      return `${target} is disconnected`;
    case "ended":
      return target === "" ? "Load is back to normal" : `${target} is back to normal`;
    case "ejected":
      return `${amount > 0 ? "1 instance of " : ""}${target} is out of rotation`;
    case "readmitted":
      return `${amount > 0 ? "1 instance of " : ""}${target} is back in rotation`;
    case "took-over":
      return amount > 0
        ? `${target} failed over to its standby and lost ${formatCount(amount)} writes`
        : `${target} failed over to its standby`;
    case "breaker-opened":
      return `${target} circuit breaker opened`;
    case "breaker-half-open":
      return `${target} circuit breaker is half-open`;
    case "breaker-closed":
      return `${target} circuit breaker closed`;
    case "scaled":
      return `${target} scaled to ${formatCount(amount)} instances`;
    case "rebalanced":
      return `${target} consumers rebalanced`;
  }
}

const injectedTypes: ReadonlySet<SimulationLogEntry["type"]> = new Set([
  "down",
  "up",
  "slow",
  "errors",
  "cold",
  "traffic",
  "partition",
  "ended",
]);

/**
 * Returns true for an injected failure or its end, as opposed to the system's reaction. Only these events get markers.
 */
export function isInjectedEvent({ type }: SimulationLogEntry): boolean {
  return injectedTypes.has(type);
}
