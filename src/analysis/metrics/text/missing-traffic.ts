import { kindDirectory } from "#library/catalog.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { journeySources } from "#src/core/design/queries.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { peakRateOf } from "../headline-metrics.ts";
import { describePartialCoverage } from "./format-verdict.ts";

/** Returns one sentence about the traffic that a design with some traffic lacks, or null. */
export function describeMissingTraffic(design: Design, report: HeadlineReport): string | null {
  if (peakRateOf(report) === 0) return null;
  const { unreached } = report.verdict.coverage;
  return (
    describePartialCoverage(design, report.verdict) ??
    describeSilentCallers(design, unreached) ??
    describeIdleImports(design, unreached)
  );
}

/** Names the clients, and the typed or drawn components without a caller, whose connections carry nothing. */
function describeSilentCallers(design: Design, unreached: readonly string[]): string | null {
  const calls = [...design.edges.values()].filter(({ drawnOnly }) => !drawnOnly);
  // A primary without writes has nothing to replicate, which isn't missing traffic.
  const requests = calls.filter(({ settings }) => settings?.["mode"] !== "replication");
  const callers = new Set(requests.map(({ source }) => source));
  const called = new Set(calls.map(({ target }) => target));
  const senders = new Set(journeySources(design));
  const silent = lookUpAll(design.nodes, [...callers]).filter(({ id, kind, from }) =>
    kindDirectory.isSource(kind) ? !senders.has(id) : !from && !called.has(id) && unreached.includes(id),
  );
  const names = nodeNames(design, idsOf(silent));
  return names.length === 0 ? null : `No traffic comes from ${formatNameList(names, 2)}.`;
}

/** Even a few idle components matter in an import, whose source may only fail to show their callers. */
function describeIdleImports(design: Design, unreached: readonly string[]): string | null {
  const idle = unreached.filter((id) => design.nodes.get(id)?.from);
  return idle.length === 0 ? null : `No traffic reaches ${formatNameList(nodeNames(design, idle), 2)}.`;
}
