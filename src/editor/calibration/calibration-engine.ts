import { useEffect, useState } from "react";
import type { Calibration, CalibrationRequest } from "#src/analysis/calibration/calibrate.ts";
import type { MeasurementComparison } from "#src/analysis/calibration/compare-measurements.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import type { MeasurementTarget } from "#src/core/design/measurements.ts";
import type { Result } from "#src/core/util/result.ts";
import type { LoadTestProblem, LoadTestRun } from "#src/io/load-tests/load-test.ts";

/** The requests to the calibration worker. */
export interface CalibrationRequests {
  read(file: File): Result<readonly LoadTestRun[], LoadTestProblem>;
  calibrate(request: CalibrationRequest & { readonly design: Design }): Result<Calibration, readonly Problem[]>;
  /** Without a target, compares all of the design's measurements. */
  compare(request: { readonly design: Design; readonly target?: MeasurementTarget }): readonly MeasurementComparison[];
}

type Response<Name extends keyof CalibrationRequests> = Result<ReturnType<CalibrationRequests[Name]>, string>;

export interface CalibrationEngine {
  /** Fails with the reason if the worker stops. */
  call<Name extends keyof CalibrationRequests>(
    name: Name,
    request: Parameters<CalibrationRequests[Name]>[0],
  ): Promise<Response<Name>>;
  /** Stops the worker. The next call starts a new one. */
  dispose(): void;
}

export interface EngineProps {
  readonly createEngine: () => CalibrationEngine;
}

/** Each keystroke in the inspector changes the request. */
const debounceMs = 300;

/** Returns the latest response, which is stale unless `isCurrent`. Memoize `request`. A new one cancels the last. */
export function useEngineResponse<Name extends "calibrate" | "compare">(
  createEngine: () => CalibrationEngine,
  name: Name,
  request: Parameters<CalibrationRequests[Name]>[0] | null,
): { readonly response: Response<Name> | null; readonly isCurrent: boolean } {
  const [engine] = useState(createEngine);
  const [last, setLast] = useState<{ readonly request: unknown; readonly response: Response<Name> } | null>(null);
  useEffect(() => () => engine.dispose(), [engine]);
  useEffect(() => {
    if (request === null) return;
    let phase: "waiting" | "running" | "ended" = "waiting";
    const timer = setTimeout(async () => {
      phase = "running";
      const response = await engine.call(name, request);
      if (phase === "running") setLast({ request, response });
      phase = "ended";
    }, debounceMs);
    return () => {
      clearTimeout(timer);
      const wasRunning = phase === "running";
      phase = "ended";
      if (wasRunning) engine.dispose();
    };
  }, [engine, name, request]);
  return { response: request === null ? null : (last?.response ?? null), isCurrent: last?.request === request };
}
