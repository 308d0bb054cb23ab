import { catalog } from "#library/catalog.ts";
import { calibrate } from "#src/analysis/calibration/calibrate.ts";
import { compareAllMeasurements, compareMeasurements } from "#src/analysis/calibration/compare-measurements.ts";
import { formatBytes } from "#src/core/util/format.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { CalibrationRequests } from "#src/editor/calibration/calibration-engine.ts";
import { serveRequests } from "#src/editor/workers/client/serve-requests.ts";
import { maxLoadTestBytes } from "#src/io/load-tests/detect-load-test.ts";

const solvers: Omit<CalibrationRequests, "read"> = {
  calibrate({ design, ...request }) {
    const result = calibrate(design, catalog, request);
    return result.ok ? succeed(result.value.calibration) : result;
  },
  compare: ({ design, target }) =>
    target === undefined ? compareAllMeasurements(design, catalog) : compareMeasurements(design, catalog, target),
};

serveRequests({
  ...solvers,
  async read(file: File): Promise<ReturnType<CalibrationRequests["read"]>> {
    if (file.size > maxLoadTestBytes)
      return fail({
        message: `The file is larger than ${formatBytes(maxLoadTestBytes)}. Use the tool's summary instead.`,
      });
    const { readLoadTest } = await import("#src/io/load-tests/read-load-test.ts");
    return readLoadTest(new Uint8Array(await file.arrayBuffer()));
  },
});
