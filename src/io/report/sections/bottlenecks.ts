import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { drawnReaders, withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import {
  type BottleneckRow,
  bottleneckRows,
  describeBottlenecks,
  formatSaturationPoint,
} from "#src/analysis/metrics/bottleneck-rows.ts";
import { formatThroughput, limitsOf } from "#src/analysis/metrics/headline-metrics.ts";
import { isVendorScaled, saturatingResource } from "#src/analysis/metrics/text/resource-text.ts";
import { heldBackTrafficNote } from "#src/analysis/metrics/text/utilization-text.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { indexById } from "#src/core/util/collections.ts";
import { formatCompactDuration, formatCount, formatUtilization } from "#src/core/util/format.ts";
import { type Blocks, type Cell, caption, heading, sizedTable } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext, RowLimit } from "../report-context.ts";
import { nodeAnchors } from "../report-diagram.ts";
import { loadTones } from "../tables/data-table.ts";

/** Enough components to fill the table after identical ones are merged. */
const maxCandidates = 200;

/** Lists components in the order in which they saturate. Identical components share a row. */
export function bottleneckSection({ design, catalog, report }: ReportContext, limit: RowLimit): Blocks {
  const metrics = indexById(report.nodes);
  const rows = bottleneckRows(design, report, maxCandidates);
  const membersOf = new Map(rows.map(({ id, members }) => [id, members]));
  const groups = groupIdenticalNodes(
    rows.map(({ members, ...row }) => {
      const [record, node] = [design.nodes.get(ownerId(row.id)), metrics.get(row.id)];
      const kind = catalog.get(record?.kind ?? "");
      const { instances = null, instancesNeeded = null, instancesRecommended, residenceMs } = node ?? {};
      return {
        ...row,
        count: members.length,
        resource: saturatingResource(report, row.id),
        size:
          record === undefined || kind === undefined
            ? ""
            : nodeCaption(withoutReplacedStandbys(record, drawnReaders(design, catalog, record.id)), kind, instances),
        needed:
          !isVendorScaled(record) && (instancesNeeded ?? 0) > (instances ?? Number.POSITIVE_INFINITY)
            ? formatCount(instancesRecommended ?? instancesNeeded)
            : "",
        p99Ms: residenceMs?.p99 ?? null,
      };
    }),
  );
  if (groups.length === 0) return [];
  const shown = groups.slice(0, limit(6));
  const next = groups[shown.length]?.row;
  const scaling = limitsOf(report) === report ? "" : "scale automatically, or ";
  const anchorOf = nodeAnchors(design);
  const anchors = shown.map(({ all }) =>
    all.flatMap(({ id }) => membersOf.get(id) ?? []).flatMap((id) => anchorOf.get(ownerId(id)) ?? []),
  );
  return [
    heading(2, "Bottlenecks"),
    ...sizedTable(
      [
        ["Component", 125],
        ["Size", 118],
        ["Utilization", 98, "number"],
        ["p99 latency", 62, "number"],
        ["Total traffic at saturation", 78, "number"],
        ["Instances needed", 72, "number"],
      ],
      shown.map(({ name, row }) => [
        row.resource === null ? name : `${name}: ${row.resource}`,
        row.count > 1 && row.size !== "" ? `${row.size} each` : row.size,
        utilizationCell(row),
        row.p99Ms === null && (row.state === "over" || row.blockedBy) ? "Unbounded" : formatCompactDuration(row.p99Ms),
        formatSaturationPoint(report, row),
        row.needed,
      ]),
    ).map((block) => ({ ...block, anchors })),
    ...caption(
      // The verdict already names the load limit.
      ...describeBottlenecks(design, report, shown.length, false),
      report.verdict.overloaded && shown.some(({ row }) => row.p99Ms !== null) ? heldBackTrafficNote : "",
      shown.some(({ row }) => row.needed !== "")
        ? `The needed instances keep utilization within ${formatUtilization(utilizationTarget)}, and include any spares for a failure.`
        : "",
      next?.saturatesAtPerSecond == null
        ? ""
        : `Other components ${scaling}saturate at ${formatThroughput(report, next.saturatesAtPerSecond)} or more.`,
    ),
  ];
}

function utilizationCell({ utilization, state, blockedBy }: Omit<BottleneckRow, "members">): Cell {
  return {
    text: blockedBy === undefined ? formatUtilization(utilization) : "Blocked",
    meter: utilization,
    tone: loadTones[state],
  };
}
