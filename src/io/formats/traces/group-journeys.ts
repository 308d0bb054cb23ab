import { roleOf } from "#src/analysis/inference/sketch.ts";
import { descending, sum, sumBy } from "#src/core/util/collections.ts";
import type { Operation } from "#src/io/import/operation-verbs.ts";
import { explicitOperation, isGeneric, isPost, operationName } from "./operations.ts";
import type { TracedRequest } from "./split-visits.ts";
import type { TracedComponent } from "./traced-components.ts";

/** The requests that start with one operation of one component. */
export interface TracedJourney {
  readonly key: string;
  readonly name: string;
  readonly root: TracedComponent;
  /** True if a caller outside the traces sent the requests, and false if the root component started them. */
  readonly isInbound: boolean;
  readonly operation: Operation;
  readonly requests: TracedRequest[];
}

export const weightOf = (requests: readonly TracedRequest[]): number => sumBy(requests, ([{ weight }]) => weight);

/** More journeys than this are hard to read, and the rarest ones have too few requests to measure. */
const maxJourneys = 20;

/** Returns the journeys, most frequent first. The rarest ones are merged by root component and operation. */
export function groupJourneys(requests: readonly TracedRequest[]): readonly TracedJourney[] {
  const groups = new Map<string, Omit<TracedJourney, "operation">>();
  for (const request of requests) {
    const [{ component: root, span }] = request;
    const isInbound = span.kind === "server" || span.kind === "consumer" || span.kind === null;
    const name = nameOf(request);
    const key = `${root.key} ${isInbound ? "receives" : "starts"} ${name}`;
    const group = groups.getOrInsertComputed(key, () => ({ key, name, root, isInbound, requests: [] }));
    group.requests.push(request);
  }
  const journeys = new Map<string, TracedJourney>();
  const sorted = [...groups.values()].sort(descending((item) => weightOf(item.requests)));
  for (const [index, group] of sorted.entries()) {
    const operation = operationOf(group.requests);
    const name = `Other ${operation}s`;
    const key = index < maxJourneys ? group.key : `${group.root.key} ${group.isInbound} ${name}`;
    const merged = journeys.get(key);
    if (merged === undefined) journeys.set(key, { ...group, key, operation, ...(index >= maxJourneys && { name }) });
    else for (const request of group.requests) merged.requests.push(request);
  }
  const byName = Map.groupBy(journeys.values(), ({ name }) => name);
  return [...journeys.values()].map((journey) =>
    byName.get(journey.name)?.length === 1 ? journey : { ...journey, name: `${journey.name} (${journey.root.name})` },
  );
}

/** A proxy or an HTTP client doesn't know the route, so the first service behind it names the request. */
function nameOf(request: TracedRequest): string {
  let [visit] = request;
  while (isGeneric(visit.span) && !visit.span.attributes.has("http.route")) {
    const next = visit.calls.length === 1 ? visit.calls[0]?.target : undefined;
    const forwards = visit.span.kind === "client" || !isBareMethod(visit.span.name);
    if (next === undefined || next.component.peer !== null || !forwards) break;
    visit = next;
  }
  return operationName(visit.span);
}

function isBareMethod(name: string): boolean {
  return /^(?:HTTP )?[A-Z]+$/.test(name);
}

/** If the root span doesn't say, as with a POST that can be a search, the calls to data stores and brokers decide. */
function operationOf(requests: readonly TracedRequest[]): Operation {
  const span = requests[0]?.[0].span;
  if (span?.kind === "consumer") return "write";
  const explicit = span === undefined ? null : explicitOperation(span);
  if (explicit !== null) return explicit;
  const operations = new Set<Operation>();
  for (const { calls } of requests.flat())
    for (const { target, operation } of calls)
      if (operation !== null && roleOf(target.component.peer?.kind ?? "") !== "cache") operations.add(operation);
  return operations.has("write") || (operations.size === 0 && span !== undefined && isPost(span)) ? "write" : "read";
}

/** The count's standard error is 1 / √n, so fewer requests than this miss the rate by more than 22%. */
const minRequests = 20;
/** A shorter window shows a burst instead of a rate. */
const minWindowMs = 10_000;
/** A pause this long, and this many times the median pause, separates two recordings. */
const recordingGap = { minMs: 60_000, medians: 100 };

/** Returns the rate of the sampled requests per second, or null if they are too few or too close together. */
export function measureRate(requests: readonly TracedRequest[]): number | null {
  const starts = requests.map(([{ span }]) => span.startMs).sort((a, b) => a - b);
  const pauses = starts.slice(1).map((startMs, index) => startMs - (starts[index] ?? startMs));
  const medianMs = pauses.toSorted((a, b) => a - b)[pauses.length >> 1] ?? 0;
  const recorded = pauses.filter((ms) => ms < Math.max(recordingGap.minMs, recordingGap.medians * medianMs));
  const windowMs = sum(recorded);
  return recorded.length + 1 < minRequests || windowMs < minWindowMs ? null : (1000 * recorded.length) / windowMs;
}
