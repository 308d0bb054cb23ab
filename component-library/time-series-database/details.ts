import type { KindDetails } from "#src/core/component-api/kind-details.ts";

export default {
  guidePages: ["store"],
  alternatives: "TimescaleDB, InfluxDB, VictoriaMetrics, Amazon Timestream, ClickHouse",
  image: "influxdb",
  unneededReason: "the requirements have no time series",
} satisfies KindDetails;
