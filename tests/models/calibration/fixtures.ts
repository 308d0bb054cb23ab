import { catalog, kindDirectory } from "#library/catalog.ts";
import { type CalibrationRequest, calibrate } from "#src/analysis/calibration/calibrate.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";

export const api = { type: "component", id: "api" } as const;
export const browse = { type: "journey", id: "browse" } as const;

/** A client that calls a service, which can call a database. */
export function shopFile(
  service: Settings = {},
  database: Settings | null = null,
  traffic: object = { ratePerSecond: 100 },
) {
  return {
    format: "plimsoll" as const,
    version: 1 as const,
    journeys: [{ id: "browse", source: "web", ...traffic }],
    nodes: [
      { id: "web", kind: "client" },
      { id: "api", kind: "service", settings: service },
      ...(database === null ? [] : [{ id: "db", kind: "relational-database", settings: database }]),
    ],
    edges: [{ source: "web", target: "api" }, ...(database === null ? [] : [{ source: "api", target: "db" }])],
  };
}

export function designOf(file: object): Design {
  const read = readDesignValue(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

export function calibrated(file: object, request: CalibrationRequest) {
  const result = calibrate(designOf(file), catalog, request);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  const { calibration, design } = result.value;
  const settingsOf = (id: string) => {
    const { kind = "", settings = {} } = design.nodes.get(id) ?? {};
    return catalog.get(kind)?.resolve(settings) as Readonly<Record<string, number>>;
  };
  const differences = calibration.after.flatMap(({ metrics }) => metrics.map(({ difference }) => difference ?? 1e9));
  return { ...calibration, design, settingsOf, worstDifference: Math.max(...differences.map(Math.abs)) };
}
