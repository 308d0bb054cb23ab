import type { ComponentType } from "react";
import type { MeasurementComparison } from "#src/analysis/calibration/compare-measurements.ts";
import type { Design } from "#src/core/design/document.ts";
import type { MeasurementTarget } from "#src/core/design/measurements.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineNullableSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** The calibration features that other panes use. Their code and worker load on first use. */
export interface CalibrationPort {
  /** Shows a component's or journey's measurements beside their predictions. */
  readonly Comparison: ComponentType<{ readonly target: MeasurementTarget }>;
  /** Resolves to an empty list if the comparison fails. */
  readonly compareAll: (design: Design) => Promise<readonly MeasurementComparison[]>;
}

export const calibrationPortSlice = defineNullableSlice<CalibrationPort>();

export interface CalibrationRequest {
  /** Defaults to the item in the inspector, or else the busiest journey. */
  readonly target?: MeasurementTarget | undefined;
  /** Load test results to read. */
  readonly files?: readonly File[];
}

/** Null while the dialog is closed. A new request adds its files to the open dialog. */
export const calibrationRequestSlice = defineNullableSlice<CalibrationRequest>();

export function showCalibration(session: Session, request: CalibrationRequest | null): void {
  uiStore(session).set(calibrationRequestSlice, request);
}
