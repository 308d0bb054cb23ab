import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { capitalize, formatUtilization } from "#src/core/util/format.ts";
import { compareImpact } from "#src/core/what-if/drill/rank-outages.ts";
import {
  formatOutageErrors,
  formatOutageName,
  formatOutageVerdict,
  formatSlowestP99,
  outageLevelOf,
} from "#src/core/what-if/format-what-if.ts";
import type { Consequence, Verdict } from "#src/core/what-if/outage-impact-types.ts";
import type { WhatIf } from "#src/core/what-if/what-if.ts";
import type { GaugeState } from "#src/editor/widgets/charts/gauge.tsx";
import { Chip } from "#src/editor/widgets/chip.tsx";
import type { Column } from "#src/editor/widgets/table.tsx";
import tables from "../risks/risk-tables.module.css";

export function outageKey({ loss: outage }: Consequence): string {
  return `${outage.scope} ${outage.target}`;
}

const states: Readonly<Record<Verdict | "brief", { readonly state: GaugeState; readonly rank: number }>> = {
  lost: { state: "over", rank: 3 },
  degraded: { state: "near", rank: 2 },
  brief: { state: "near", rank: 1 },
  fine: { state: "ok", rank: 0 },
};

export function whatIfColumns(design: Design, whatIf: WhatIf): readonly Column<Consequence>[] {
  const ranks = new Map(whatIf.consequences.toSorted((a, b) => compareImpact(b, a)).map((row, index) => [row, -index]));
  return [
    {
      id: "loss",
      header: "Failure",
      sortValue: (row) => ranks.get(row) ?? 0,
      cell: (row) => <span className={tables["name"]}>{formatOutageName(design, row.loss)}</span>,
    },
    {
      id: "verdict",
      header: "Impact",
      sortValue: (row) => states[outageLevelOf(row)].rank,
      cell: (row) => (
        <Chip state={states[outageLevelOf(row)].state}>{capitalize(formatOutageVerdict(whatIf, row))}</Chip>
      ),
    },
    {
      id: "failing",
      header: "Errors",
      align: "end",
      sortValue: ({ failedPerSecond, interruption, transition }) =>
        failedPerSecond || ((transition ?? interruption)?.failedPerSecond ?? 0),
      cell: (row) => renderPair(formatOutageErrors(row)),
    },
    {
      id: "next",
      header: "Bottleneck",
      align: "end",
      sortValue: (row) => findBottleneck(row)?.utilization ?? 0,
      cell: (row) => {
        const next = findBottleneck(row);
        return next && renderPair([formatUtilization(next.utilization), nodeName(design, next.node)]);
      },
    },
    {
      id: "p99",
      header: "p99 change",
      align: "end",
      hideIfNarrow: true,
      sortValue: (row) => (formatSlowestP99(design, row).length > 0 ? (row.slowest?.afterMs ?? Number.MAX_VALUE) : 0),
      cell: (row) => renderPair(formatSlowestP99(design, row)),
    },
  ];
}

function renderPair([value, label]: readonly string[]): ReactNode {
  if (label === undefined) return value;
  return (
    <span className={tables["pair"]}>
      <span>{value}</span>
      <span>{label}</span>
    </span>
  );
}

/** Returns null if the outage adds no load to the busiest component, which would otherwise repeat in every row. */
function findBottleneck({ saturated, fullestNext, moreLoaded }: Consequence): Consequence["fullestNext"] {
  return saturated[0] ?? (moreLoaded.some(({ node }) => node === fullestNext?.node) ? fullestNext : null);
}
