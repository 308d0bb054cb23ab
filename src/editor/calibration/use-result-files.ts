import { useEffect, useEffectEvent, useState } from "react";
import { unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import type { NamedRun } from "#src/io/measurements/to-measurements.ts";
import type { CalibrationEngine } from "./calibration-engine.ts";

interface ResultFiles {
  readonly read: (files: readonly File[]) => void;
  /** Every distinct run that has been read. */
  readonly runs: readonly NamedRun[];
  readonly isReading: boolean;
  /** Why files of the last batch couldn't be read. */
  readonly errors: readonly string[];
}

/** Reads load test results in a worker, starting with `requested` whenever it changes. */
export function useResultFiles(
  createEngine: () => CalibrationEngine,
  requested: readonly File[] | undefined,
): ResultFiles {
  const [batch, setBatch] = useState<readonly (readonly File[])[]>([]);
  const [runs, setRuns] = useState<readonly NamedRun[]>([]);
  const [errors, setErrors] = useState<readonly string[]>([]);
  const read = (files: readonly File[]) => setBatch((queued) => (queued.includes(files) ? queued : [...queued, files]));
  const enqueue = useEffectEvent(read);
  useEffect(() => void (requested && enqueue(requested)), [requested]);

  const [files] = batch;
  useEffect(() => {
    if (files === undefined) return;
    const engine = createEngine();

    const cancel = onResolved(Promise.all(files.map((file) => engine.call("read", file))), (responses) => {
      const added: NamedRun[] = [];
      const problems: string[] = [];
      for (const [index, response] of responses.entries()) {
        const file = files[index]?.name ?? "";
        if (!response.ok) problems.push(`${file}: Reading failed: ${response.problem}`);
        else if (response.value.ok) added.push(...response.value.value.map((run) => ({ file, run })));
        else {
          const { line, message } = response.value.problem;
          problems.push(`${file}${line === undefined ? "" : `, line ${line}`}: ${message}`);
        }
      }
      setRuns((earlier) => [...earlier, ...added.filter((run) => !earlier.some((other) => sameJson(other, run)))]);
      setErrors(unique(problems));
      setBatch((queued) => queued.slice(1));
    });
    return () => {
      cancel();
      engine.dispose();
    };
  }, [createEngine, files]);
  return { read, runs, isReading: files !== undefined, errors };
}
