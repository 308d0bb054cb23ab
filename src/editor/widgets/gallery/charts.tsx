import { Boxes, Cable, Database, Hexagon, Zap } from "lucide-react";
import { type ReactNode, useState } from "react";
import { definedFields } from "#src/core/util/collections.ts";
import {
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRate,
} from "#src/core/util/format.ts";
import { Gauge, type GaugeState, gaugeState } from "../charts/gauge.tsx";
import { LineChart } from "../charts/line-chart.tsx";
import { Sparkline } from "../charts/sparkline.tsx";
import { Waterfall } from "../charts/waterfall.tsx";
import { Chip } from "../chip.tsx";
import { LoadSlider } from "../fields/load-slider.tsx";
import { MetricValue } from "../metric-value.tsx";
import { Popover } from "../popover.tsx";
import { Table } from "../table.tsx";
import { Card } from "./card.tsx";
import styles from "./gallery.module.css";

interface SampleNode {
  readonly name: string;
  readonly kind: string;
  readonly icon: ReactNode;
  readonly utilization: number | null;
  readonly rate: number;
  readonly p99: number | null;
  readonly state?: GaugeState;
}

const NODES: readonly SampleNode[] = [
  { name: "Link cache", kind: "cache, 80% hits", icon: <Zap />, utilization: 0.36, rate: 9090, p99: 0.6 },
  { name: "Redirect API", kind: "service, 4 × 16", icon: <Hexagon />, utilization: 0.54, rate: 9090, p99: 6 },
  { name: "links", kind: "sharded, 4", icon: <Database />, utilization: 0.78, rate: 1968, p99: 19 },
  { name: "Click counter", kind: "worker, 4", icon: <Boxes />, utilization: 1.12, rate: 9090, p99: null },
  {
    name: "Click events",
    kind: "stream, failed",
    icon: <Cable />,
    utilization: 0,
    rate: 0,
    p99: null,
    state: "failed",
  },
  { name: "Create API", kind: "service, 2 × 8", icon: <Hexagon />, utilization: null, rate: 150, p99: null },
];

function NodeCard({ node }: { readonly node: SampleNode }) {
  const state = node.state ?? gaugeState(node.utilization);
  const tone =
    state === "near" ? styles["nearText"] : state === "ok" || state === "unknown" ? undefined : styles["overText"];
  return (
    <div className={styles["node"]}>
      <span className={styles["tile"]}>{node.icon}</span>
      <b>{node.name}</b>
      <b className={tone}>{state === "failed" ? "down" : formatPercent(node.utilization, { digits: 2 })}</b>
      <small>{node.kind}</small>
      <span className={styles["meter"]}>
        <Gauge utilization={node.utilization} {...definedFields({ state: node.state })} />
      </span>
      <span className={styles["foot"]}>
        <span>{formatRate(node.rate)}</span>
        <span>p99 {formatDurationMs(node.p99)}</span>
      </span>
    </div>
  );
}

const JOURNEYS = [
  { name: "Follow a link", rate: 9090, p50: 3.1, p99: 24, target: 100, available: 0.9997, state: "ok" },
  { name: "Shorten a link", rate: 150, p50: 14, p99: 181, target: 200, available: 0.999, state: "near" },
  { name: "Export clicks", rate: 2, p50: 310, p99: 2400, target: 1000, available: 0.9912, state: "over" },
] as const;

const HOPS = [
  { id: "edge", label: "Edge balancer", startMs: 0, networkMs: 1.2, waitingMs: 0.1, serviceMs: 0.4 },
  { id: "api", label: "Redirect API", startMs: 1.7, networkMs: 0.5, waitingMs: 1.6, serviceMs: 3.1, depth: 1 },
  { id: "cache", label: "Link cache", startMs: 6.9, networkMs: 0.5, waitingMs: 0.1, serviceMs: 0.4, depth: 2 },
  { id: "links", label: "links", startMs: 7.9, networkMs: 0.6, waitingMs: 8.2, serviceMs: 6.4, depth: 2 },
];

const LOADS = Array.from({ length: 60 }, (_, index) => 0.1 * 1.0446 ** index);
const latency = (base: number, load: number): number | null => (load < 1.28 ? base / (1 - load / 1.3) : null);

export function Charts() {
  const [load, setLoad] = useState(1);
  const [picked, setPicked] = useState<string | null>(null);
  const [explaining, setExplaining] = useState(false);
  return (
    <>
      <Card title="Load slider" wide>
        <LoadSlider load={load} peakRate={9240} saturationLoad={1.6} loadLimit={1.1} onChange={setLoad} />
      </Card>
      <Card title="Gauges in components" wide>
        <div className={styles["nodes"]}>
          {NODES.map((node) => (
            <NodeCard key={node.name} node={node} />
          ))}
        </div>
      </Card>
      <Card title="Overview pane">
        <p className={styles["headline"]}>
          Handles{" "}
          <Popover
            label="Explanation of 1.3×"
            open={explaining}
            onOpenChange={setExplaining}
            anchor={
              <span>
                <MetricValue onExplain={() => setExplaining(!explaining)} explainLabel="max throughput">
                  1.3×
                </MetricValue>
              </span>
            }
          >
            The link store saturates at 1.28× peak load.
          </Popover>{" "}
          peak load
        </p>
        <p className={styles["sub"]}>{formatNumber(9240)} req/s at peak load. Latency SLOs are met up to 1.1×.</p>
        <h3 className={styles["section"]}>Journeys at peak load</h3>
        <Table
          caption="Journeys at peak load"
          rows={JOURNEYS}
          rowKey={(row) => row.name}
          selectedKey={picked}
          onSelect={setPicked}
          columns={[
            { id: "name", header: "Journey", cell: (row) => row.name, sortValue: (row) => row.name },
            {
              id: "rate",
              header: "req/s",
              align: "end",
              cell: (row) => formatNumber(row.rate),
              sortValue: (row) => row.rate,
            },
            {
              id: "p99",
              header: "p99",
              align: "end",
              cell: (row) => formatDurationMs(row.p99),
              sortValue: (row) => row.p99,
            },
            {
              id: "target",
              header: "SLO",
              align: "end",
              cell: (row) => <Chip state={row.state}>{formatDurationMs(row.target)}</Chip>,
            },
            { id: "available", header: "Availability", align: "end", cell: (row) => formatPercent(row.available) },
          ]}
        />
        <h3 className={styles["section"]}>Cost</h3>
        <p>
          <MetricValue strong onExplain={() => setExplaining(true)} explainLabel="cost">
            {formatMoney(1480)}
          </MetricValue>{" "}
          per month <Sparkline label="Cost by month, rising" values={[3, 4, 4.2, 5, 4.8, 6, 7.1]} />
        </p>
      </Card>
      <Card title="Waterfall">
        <Waterfall label="Follow a link, hop by hop" hops={HOPS} totalMs={23.1} onSelect={setPicked} />
      </Card>
      <Card title="Load curve" wide>
        <LineChart
          label="Latency by load"
          height={240}
          x={LOADS}
          xAxis={{ label: "load", scale: "log", format: formatMultiple }}
          yAxis={{ label: "latency", format: formatDurationMs, max: 130 }}
          series={[
            { label: "p99", values: LOADS.map((at) => latency(9, at)) },
            { label: "p50", values: LOADS.map((at) => latency(2.4, at)), tone: "muted", dash: true },
          ]}
          band={{ low: LOADS.map((at) => latency(7.6, at)), high: LOADS.map((at) => latency(10.6, at)) }}
          target={{ value: 100, label: `SLO ${formatDurationMs(100)}` }}
          markers={[
            { x: 0.82, label: "knee 0.82×" },
            { x: 1.28, label: "max 1.28×", tone: "over" },
          ]}
        />
      </Card>
    </>
  );
}
