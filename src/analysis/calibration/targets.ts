import { journeyPeakRate } from "#src/analysis/compile/peak-rates.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design } from "#src/core/design/document.ts";
import type { MeasurementTarget } from "#src/core/design/measurements.ts";
import { maxBy } from "#src/core/util/collections.ts";

/** A load test usually calls the system from outside, so the default is the busiest journey. Null without journeys. */
export function defaultTargetOf(design: Design): MeasurementTarget | null {
  const busiest = maxBy(design.journeys.values(), (item) => journeyPeakRate(design, item));
  return busiest === undefined ? null : { type: "journey", id: busiest.id };
}

/** Lists the journeys and then the components that have measurements. */
export function measuredTargetsOf({ journeys, nodes }: Design): readonly MeasurementTarget[] {
  return (
    [
      ["journey", journeys],
      ["component", nodes],
    ] as const
  ).flatMap(([type, table]) =>
    [...table.values()].flatMap(({ id, measurements }) => (measurements ? [{ type, id }] : [])),
  );
}

export function canCalibrate(kind: ComponentKind | undefined): boolean {
  const has = (setting: string) => kind?.form.some(({ name }) => name === setting) === true;
  return kind?.isContainer === false && calibratedSettings.every(has);
}

export const calibratedSettings: readonly string[] = ["latencyMs", "capacityPerSecond", "concurrency", "variability"];
