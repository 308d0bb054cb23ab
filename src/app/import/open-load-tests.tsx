import type { Position } from "#src/core/design/document.ts";
import { designFromText } from "#src/editor/home/design-from-text.ts";
import { showCalibration } from "#src/editor/shared/calibration-port.ts";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import { waitingResults } from "../calibration/waiting-results.ts";
import type { UpdateTarget } from "./find-update-target.ts";
import type { ImportHost } from "./import-host.ts";

/** Sends load test results to the open design, or offers to start one. `position` is where they were dropped. */
export function openLoadTests(
  files: readonly File[],
  position: Position | undefined,
  target: UpdateTarget | null,
  host: ImportHost,
): void {
  if (target?.refusal === null) {
    const id = position && componentAt(position);
    showCalibration(target.session, { files, target: id === undefined ? undefined : { type: "component", id } });
    return;
  }
  const close = host.show(
    <ConfirmDialog
      open
      title="Calibrate a design from a load test"
      confirmLabel="Start a new design"
      onCancel={() => close()}
      onConfirm={() => {
        close();
        waitingResults.splice(0, waitingResults.length, ...files);
        const read = designFromText("users 100/s -> api");
        if (read.ok) host.onAdd({ ...read.value, name: "Load test" });
      }}
    >
      {target === null ? "" : `${target.refusal}. `}A load test result sets the latency and capacity of components. Open
      a design and drop the result on it, or start a new design with one service.
    </ConfirmDialog>,
  );
}

function componentAt({ x, y }: Position): string | undefined {
  // Behind an open dialog, the canvas is inert and has no element at any point.
  return document.elementFromPoint(x, y)?.closest<HTMLElement>(".react-flow__node")?.dataset["id"];
}
