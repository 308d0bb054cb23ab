import { useState } from "react";
import { growthMetrics } from "#src/analysis/metrics/definitions/growth-metrics.ts";
import { missingSettingTitles } from "#src/analysis/metrics/text/data-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { type StorageGrowth as GrowthModel, storedAfter } from "#src/core/engine/sizing/storage-growth.ts";
import type { GrowthReport, StoreGrowthReport } from "#src/core/results/data-store-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatBytes, formatDays, formatNumber } from "#src/core/util/format.ts";
import { groupSimilarRows, summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { setRequirement } from "#src/editor/shared/set-requirement.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { resourceLimitTable } from "#src/io/report/tables/data-tables.ts";
import { PaneNote } from "../pane-text.tsx";
import styles from "./capacity-estimate.module.css";

const daysPerYear = 365;
const defaultHorizonYears = [1, 3, 5, 10];
const chartSteps = 60;

interface GrowthProps {
  readonly design: Design;
  readonly growth: GrowthReport;
}

/** Forecasts when disk, memory, and capacity run out, and charts one data store's growth against its disk size. */
export function StorageGrowth({ design, growth }: GrowthProps) {
  return (
    <>
      <HorizonPicker growth={growth} />
      <DataSizeChart design={design} growth={growth} />
      <BlockView blocks={resourceLimitTable(design, growth)} />
      <MissingForecastInputs design={design} growth={growth} />
    </>
  );
}

/** Edits the planning horizon, which is saved in the requirements. */
function HorizonPicker({ growth }: Pick<GrowthProps, "growth">) {
  const session = useSessionCommands();
  const years = growth.horizonDays / daysPerYear;
  const choices = unique([...defaultHorizonYears, years]).sort((first, second) => first - second);
  return (
    <div>
      <SegmentedControl
        label="Planning horizon"
        value={String(years)}
        options={choices.map((choice) => ({
          value: String(choice),
          label: formatYears(choice * daysPerYear),
        }))}
        onChange={(selected) => setRequirement(session, "planningYears", Number(selected))}
      />
    </div>
  );
}

function formatYears(days: number): string {
  const years = days / daysPerYear;
  return years === 1 ? "1 year" : `${formatNumber(years)} years`;
}

function growthOf(store: StoreGrowthReport, growthPerYear: number): GrowthModel | null {
  const { storedBytes, bytesPerDay, retentionDays, entities = [] } = store;
  return bytesPerDay === null ? null : { storedBytes, bytesPerDay, growthPerYear, retentionDays, entities };
}

function DataSizeChart({ design, growth }: GrowthProps) {
  const [selected, setSelected] = useState<string | null>(null);
  const groups = groupSimilarRows(
    growth.stores.filter(({ bytesPerDay }) => bytesPerDay !== null),
    ["node"],
  );
  const firstExhaustedId = growth.limits.find(({ resource }) => resource === "disk")?.node;
  const shown =
    groups.find(({ row }) => row.node === selected) ??
    groups.find(({ all }) => all.some(({ node }) => node === firstExhaustedId)) ??
    groups[0];
  const storageGrowth = shown === undefined ? null : growthOf(shown.row, growth.growthPerYear);
  if (shown === undefined || storageGrowth === null || growth.horizonDays === 0) return null;
  const { row } = shown;
  const name = nodeName(design, row.node);
  const link = (metric: "bytesPerDay" | "bytesAtHorizon") => (
    <MetricLink
      metric={{ of: "growth", id: row.node, figure: metric }}
      label={`${growthMetrics[metric].title} of ${name}`}
    >
      {formatBytes(row[metric])}
    </MetricLink>
  );
  const days = Array.from({ length: chartSteps + 1 }, (_, index) => (growth.horizonDays * index) / chartSteps);
  // Use months for horizons of up to two years, so that axis ticks are round numbers.
  const [unitDays, unit] = growth.horizonDays <= 2 * daysPerYear ? [daysPerYear / 12, "month"] : [daysPerYear, "year"];
  const limit = growth.limits.find(({ node, resource }) => node === row.node && resource === "disk");
  const thresholds = [
    { day: limit?.warnAfterDays ?? null, label: "80%", tone: "near" as const },
    { day: limit?.fullAfterDays ?? null, label: "disk full", tone: "over" as const },
  ];
  return (
    <>
      {groups.length > 1 ? (
        <SelectField
          label="Data store"
          value={row.node}
          options={groups.map(({ row: { node }, all }) => ({
            value: node,
            label: summarizeNames(all.map((store) => nodeName(design, store.node))),
          }))}
          onChange={setSelected}
        />
      ) : null}
      <LineChart
        label={`Data size of ${name} over time`}
        height={190}
        x={days.map((day) => day / unitDays)}
        series={[{ label: "data size", tone: "load", values: days.map((day) => storedAfter(storageGrowth, day)) }]}
        xAxis={{
          label: "time from now",
          format: (time) => (time === 0 ? "now" : `${formatNumber(time)} ${unit}${time === 1 ? "" : "s"}`),
        }}
        yAxis={{ label: "data size", format: (bytes) => formatBytes(bytes, { digits: 2 }) }}
        target={
          row.diskBytes === null ? undefined : { value: row.diskBytes, label: `disk ${formatBytes(row.diskBytes)}` }
        }
        markers={thresholds.flatMap(({ day, label, tone }) =>
          day === null || day > growth.horizonDays ? [] : [{ x: day / unitDays, label, tone }],
        )}
      />
      <PaneNote>
        {name} ingests {link("bytesPerDay")} per day and stores {link("bytesAtHorizon")} after{" "}
        {formatYears(growth.horizonDays)},{" "}
        {row.retentionDays === null
          ? "with no retention limit"
          : `with a retention of ${formatDays(row.retentionDays)}`}
        .
      </PaneNote>
    </>
  );
}

/** Lists the settings that a disk forecast still requires. Each name opens that data store's settings. */
function MissingForecastInputs({ design, growth }: GrowthProps) {
  const session = useSessionCommands();
  const groups = groupSimilarRows(
    growth.stores.filter(({ missing }) => missing.length > 0).map(({ node, missing }) => ({ node, missing })),
    ["node"],
  );
  if (groups.length === 0) return null;
  return (
    <PaneNote>
      Disk forecasts require more settings:{" "}
      {groups.map(({ row, all }, index) => (
        <span key={row.node}>
          {index > 0 ? "; " : null}
          <button
            type="button"
            className={styles["inlineLink"]}
            onClick={() => showSettings(session, "nodes", row.node)}
          >
            {summarizeNames(all.map(({ node }) => nodeName(design, node)))}
          </button>{" "}
          {all.length === 1 ? "needs" : "need"} the{" "}
          {row.missing.map((name) => missingSettingTitles[name]).join(" and the ")}
        </span>
      ))}
      .
    </PaneNote>
  );
}
