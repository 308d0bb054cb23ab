import type { ReactElement } from "react";
import { useRef } from "react";
import { journeyName } from "#src/core/design/names.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { confirmPathEvent, needsConfirmation } from "#src/features/interview/model/evaluation/confirmations.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { PendingStoreAssignments } from "../data-model/owner-assignments.tsx";
import { DesignChecks } from "../design-step/design-checks.tsx";
import { RouteText } from "../design-step/path-list.tsx";
import { useLog, usePaths } from "../interview-context.ts";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import steps from "../steps/steps.module.css";

const isConfirmingSlice = defineSlice(() => false);

/** Asks for confirmation before the interview ends. `FinishButton` renders the dialog. */
export function requestFinish(session: Session): void {
  uiStore(session).set(isConfirmingSlice, true);
}

export function FinishButton({ isPrimary = false }: { readonly isPrimary?: boolean }): ReactElement {
  const log = useLog();
  const session = useSessionCommands();
  const isConfirming = useUi(isConfirmingSlice);
  const hasUnconfirmedPaths = usePaths().some(needsConfirmation);
  const close = () => uiStore(session).set(isConfirmingSlice, false);
  return (
    <>
      <Button size="small" variant={isPrimary ? "primary" : "quiet"} onClick={() => requestFinish(session)}>
        Finish
      </Button>
      <Dialog
        open={isConfirming}
        onClose={close}
        title="Finish the interview?"
        width="small"
        role="alertdialog"
        footer={
          <>
            <Button onClick={close}>Continue</Button>
            <Button variant={hasUnconfirmedPaths ? "default" : "primary"} onClick={() => log.add({ type: "end" })}>
              {hasUnconfirmedPaths ? "Finish without confirming" : "Finish and review"}
            </Button>
          </>
        }
      >
        <FinishChecks />
      </Dialog>
    </>
  );
}

/** Offers a last chance to confirm paths and roles. It lists each path in full, because a dialog covers the canvas. */
function FinishChecks(): ReactElement {
  const log = useLog();
  const design = useDesign();
  const paths = usePaths();
  const pending = paths.filter(needsConfirmation);
  const missing = paths.flatMap(({ journey, status }) =>
    status === "missing" ? `"${journeyName(design, journey)}"` : [],
  );
  const container = useRef<HTMLDivElement>(null);

  function confirmAll(): void {
    // The focused button is about to disappear.
    container.current?.focus();
    for (const { journey } of pending) log.add(confirmPathEvent(design, journey));
  }

  return (
    <div ref={container} className={steps["stack"]} tabIndex={-1}>
      <p>
        The current design will be evaluated. It stays in {log.by === candidate ? "your" : "the candidate's"} designs.
      </p>
      {missing.length > 0 && (
        <p>
          {joinWithAnd(missing)} {missing.length === 1 ? "has" : "have"} no route yet.
        </p>
      )}
      {pending.length === 0 ? (
        <DesignChecks isPendingOnly />
      ) : (
        <StepSection title="Routes to confirm">
          <HelpText>
            The review can't score what depends on an unconfirmed route. If a route is wrong, continue and correct it.
          </HelpText>
          {pending.map((state) => (
            <p key={state.journey}>
              <b translate="no">{journeyName(design, state.journey)}:</b> <RouteText {...state} />
            </p>
          ))}
          <div>
            <Button variant="primary" onClick={confirmAll}>
              Confirm all routes
            </Button>
          </div>
        </StepSection>
      )}
      <PendingStoreAssignments />
    </div>
  );
}
