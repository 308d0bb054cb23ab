import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { type Column, Table } from "../table.tsx";
import { useThemeVersion } from "../theme.ts";
import styles from "./line-chart.module.css";
import type { PlotHandle } from "./line-chart-plot.ts";
import { chartStructureKey, type LineChartSpec } from "./line-chart-spec.ts";

interface LineChartProps extends LineChartSpec {
  /** A one-sentence description of the chart for screen readers. */
  readonly label: string;
  /** The height in pixels. */
  readonly height?: number;
  /** Called with the x value when the user clicks the plot. */
  readonly onPick?: ((x: number) => void) | undefined;
}

/**
 * A line chart with an optional target, interval, and markers, and a table view. The chart library loads on first use.
 */
export function LineChart({ label, height = 200, onPick, ...specProps }: LineChartProps) {
  const [asTable, setAsTable] = useState(false);
  const [cursor, setCursor] = useState<number | null>(null);
  // Fall back to the table if the chart fails to load or render.
  const showTable = useCallback(() => setAsTable(true), []);
  // Callers pass inline arrays and formatters, so compare by content to avoid needless redraws.
  const contents = JSON.stringify(specProps);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `contents` changes whenever `specProps` does.
  const spec = useMemo((): LineChartSpec => specProps, [contents]);
  return (
    <figure className={styles["chart"]} aria-label={label}>
      <div className={styles["head"]}>
        <Readout spec={spec} cursor={asTable ? null : cursor} />
        <button type="button" className={styles["toggle"]} onClick={() => setAsTable(!asTable)}>
          {asTable ? "Show as chart" : "Show as table"}
        </button>
      </div>
      {asTable ? (
        <div className={styles["table"]} style={{ maxHeight: height }}>
          <DataTable label={label} spec={spec} />
        </div>
      ) : (
        <Plot spec={spec} height={height} onPick={onPick} onCursor={setCursor} onFailure={showTable} />
      )}
    </figure>
  );
}

/** Shows the values at the cursor, or the axis names if there's no cursor. */
function Readout({ spec, cursor }: { readonly spec: LineChartSpec; readonly cursor: number | null }) {
  const x = cursor === null ? undefined : spec.x[cursor];
  if (cursor === null || x === undefined) {
    return (
      <div className={styles["readout"]}>
        {spec.yAxis.label} vs. {spec.xAxis.label}
      </div>
    );
  }
  return (
    <div className={styles["readout"]}>
      <span>
        <b>{spec.xAxis.format(x)}</b>
      </span>
      {spec.series.map((line) => (
        <span key={line.label}>
          {line.label} <b>{formatValue(line.values[cursor], spec)}</b>
        </span>
      ))}
    </div>
  );
}

function formatValue(value: number | null | undefined, spec: LineChartSpec): string {
  return typeof value === "number" && Number.isFinite(value) ? spec.yAxis.format(value) : "–";
}

interface PlotProps {
  readonly spec: LineChartSpec;
  readonly height: number;
  readonly onPick: ((x: number) => void) | undefined;
  readonly onCursor: (index: number | null) => void;
  readonly onFailure: () => void;
}

function Plot({ spec, height, onPick, onCursor, onFailure }: PlotProps) {
  const host = useRef<HTMLDivElement>(null);
  const handle = useRef<PlotHandle | null>(null);
  const theme = useThemeVersion();
  const latest = useRef({ spec, onPick });
  latest.current = { spec, onPick };
  const structureKey = chartStructureKey(spec);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only a new theme or set of series rebuilds the chart.
  useEffect(() => {
    const element = host.current;
    if (element === null) return;
    let isDisposed = false;
    const observer = new ResizeObserver(() => {
      if (element.clientWidth > 0) handle.current?.setWidth(element.clientWidth);
    });
    ensureUsableLanguage();
    import("./line-chart-plot.ts")
      .then(({ drawLineChart }) => {
        if (isDisposed) return;
        const size = { width: Math.max(120, element.clientWidth), height };
        handle.current = drawLineChart(element, latest.current.spec, size, {
          onCursor,
          onPick: (x) => latest.current.onPick?.(x),
        });
        observer.observe(element);
      })
      .catch(() => {
        if (!isDisposed) onFailure();
      });
    return () => {
      isDisposed = true;
      observer.disconnect();
      handle.current?.destroy();
      handle.current = null;
      onCursor(null);
    };
  }, [structureKey, height, onCursor, onFailure, theme]);
  useEffect(() => {
    handle.current?.update(spec);
  }, [spec]);
  return <div ref={host} className={styles["plot"]} style={{ height }} aria-hidden="true" />;
}

function DataTable({ label, spec }: { readonly label: string; readonly spec: LineChartSpec }) {
  const rows = spec.x.map((_, index) => index);
  const columns: Column<number>[] = [
    { header: spec.xAxis.label, cell: (index) => spec.xAxis.format(spec.x[index] ?? Number.NaN) },
    ...spec.series.map((line) => ({
      header: line.label,
      align: "end" as const,
      cell: (index: number) => formatValue(line.values[index], spec),
    })),
  ];
  const { band } = spec;
  if (band !== undefined) {
    const cell = (index: number): string =>
      !Number.isFinite(band.low[index])
        ? "–"
        : `${formatValue(band.low[index], spec)} to ${band.high[index] === Infinity ? "unbounded" : formatValue(band.high[index], spec)}`;
    columns.push({ header: band.label ?? "Range", align: "end", cell });
  }
  return <Table caption={label} columns={columns} rows={rows} rowKey={String} />;
}

/**
 * In the POSIX locale, browsers report a language ("en-US@posix") that Intl rejects, and uPlot passes it to Intl on
 * load. This replaces an invalid language with "en" for the page.
 */
function ensureUsableLanguage(): void {
  try {
    Intl.getCanonicalLocales(navigator.language);
  } catch {
    Object.defineProperty(navigator, "language", { configurable: true, value: "en" });
  }
}
