import type { Design, Settings } from "#src/core/design/document.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { differs, exceeds, type Subject, variantOf } from "./subject.ts";

function withSettings(design: Design, id: string, settings: Settings): Design {
  const node = design.nodes.get(id);
  if (node === undefined) throw new Error(`No component ${id}`);
  const changed = { ...node, settings: { ...node.settings, ...settings } };
  return { ...design, nodes: new Map(design.nodes).set(id, changed) };
}

/** Adds an instance to the busiest service or worker, and a replica or a standby to the busiest database. */
function* additions({ half }: Subject) {
  const { design } = half.compiled.state;
  const busiestFirst = half
    .loads()
    .toSorted((a, b) => b.demandUtilization - a.demandUtilization)
    .flatMap(({ id }) => design.nodes.get(id) ?? []);
  const service = busiestFirst.find(({ kind, settings }) => /^(service|worker)$/.test(kind) && settings?.["instances"]);
  const database = busiestFirst.find(({ kind }) => kind === "relational-database");
  const targets = { instances: service, replicasPerShard: database, standbys: database };
  for (const [key, node] of Object.entries(targets)) {
    if (node === undefined) continue;
    const count = Number(node.settings?.[key] ?? 0) + 1;
    yield { id: node.id, label: `${node.id} ${key}=${count}`, design: withSettings(design, node.id, { [key]: count }) };
  }
}

export function* redundancyNeverHurts(subject: Subject): Generator<string> {
  const before = subject.half.analysis;
  for (const { label, design } of additions(subject)) {
    const after = variantOf(design, 1).analysis;
    if (exceeds(before.maxLoad() ?? 0, after.maxLoad() ?? Number.POSITIVE_INFINITY))
      yield `${label}: max load ${before.maxLoad()?.toPrecision(4)} to ${after.maxLoad()?.toPrecision(4)}`;
    for (const [index, was] of before.loadIndependent.journeyAvailability.entries()) {
      const now = after.loadIndependent.journeyAvailability[index] ?? 0;
      if (exceeds(was, now)) yield `${label}: availability ${was} to ${now}`;
    }
  }
}

/** Returns the journeys that no chain of shared components links to a node. Load passes along such a chain. */
function unrelatedJourneys({ half }: Subject, id: string): readonly number[] {
  const { nodesOfJourney } = half.analysis.loadIndependent;
  const linked = new Set([half.compiled.model.nodeIds.indexOf(id)]);
  for (const node of linked)
    for (const other of nodesOfJourney.filter((nodes) => nodes.includes(node)).flat()) linked.add(other);
  return nodesOfJourney.flatMap((nodes, journey) => (nodes.some((node) => linked.has(node)) ? [] : journey));
}

const metricsOf = (journey: JourneyReport | undefined): readonly number[] =>
  [
    journey?.outcome?.okPerSecond,
    journey?.outcome?.failedPerSecond,
    journey?.latencyMs.mean,
    journey?.availability,
    journey?.maxPerSecond,
  ].map((value) => value ?? -1);

export function* editsStayLocal(subject: Subject): Generator<string> {
  const [edit] = additions(subject);
  const unrelated = edit === undefined ? [] : unrelatedJourneys(subject, edit.id);
  if (edit === undefined || unrelated.length === 0) return;
  const edited = variantOf(edit.design, 1);
  for (const { label, load, report } of subject.points) {
    const { journeys } = edited.at(load).report();
    for (const index of unrelated) {
      const before = metricsOf(report().journeys[index]);
      const after = metricsOf(journeys[index]);
      if (before.some((value, metric) => differs(value, after[metric] ?? 0)))
        yield `${label} ${edit.label} changes ${journeys[index]?.id}: ${before} to ${after}`;
    }
  }
}
