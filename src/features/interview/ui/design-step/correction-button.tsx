import { type ReactElement, useState } from "react";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { descending } from "#src/core/util/collections.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import {
  confirmPathEvent,
  listPaths,
  needsConfirmation,
} from "#src/features/interview/model/evaluation/confirmations.ts";
import type { RoleMatch } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { joinRoute, leaveRoute, setCallOperation } from "#src/features/interview/model/routes/correct-route.ts";
import { wholeRouteOf } from "#src/features/interview/model/routes/whole-route.ts";
import { useInterview, useLog } from "../interview-context.ts";
import styles from "./design-step.module.css";
import { RoleField } from "./role-field.tsx";

interface CorrectionProps {
  readonly roles: readonly RoleMatch[] | undefined;
  /** The journeys in `at` are listed first. */
  readonly check: { readonly isMet: boolean | null; readonly at?: readonly string[] };
}

/** Offers to correct how the diagram was read if a check isn't met. Once used, the button stays, so that focus does. */
export function CorrectionButton(props: CorrectionProps): ReactElement | null {
  const { log, round } = useInterview();
  const [isOpen, setIsOpen] = useState<boolean>();
  if (props.check.isMet && isOpen === undefined) return null;
  // Both people share the recording, so a correction would also change the interviewer's scores.
  if (round.isLed && log.by === candidate) return <small>Your interviewer can correct a route or role.</small>;
  return (
    <>
      <Button size="small" onClick={() => setIsOpen(true)}>
        Correct a route or role
      </Button>
      {isOpen && <CorrectionDialog {...props} onClose={() => setIsOpen(false)} />}
    </>
  );
}

function CorrectionDialog({
  roles = [],
  check,
  onClose,
}: CorrectionProps & { readonly onClose: () => void }): ReactElement {
  const log = useLog();
  const [{ recording, round }] = useState(log.store.getState);
  const [design] = useState(() => lastDesign(recording));
  const [drafts, setDrafts] = useState<ReadonlyMap<string, Design>>(new Map());
  const [answers, setAnswers] = useState<ReadonlyMap<string, readonly string[]>>(new Map());
  const [error, setError] = useState("");
  const paths = listPaths(recording, design, round).toSorted(
    descending(({ journey }) => Number(check.at?.includes(journey) === true)),
  );

  function edit(journey: string, edited: CommandResult): void {
    setError(edited.ok ? "" : edited.problem.message);
    if (edited.ok) setDrafts(new Map(drafts).set(journey, edited.value));
  }

  function save(): void {
    for (const { journey } of paths.filter((path) => drafts.has(path.journey) || needsConfirmation(path)))
      log.add({ ...confirmPathEvent(drafts.get(journey) ?? design, journey), isCorrection: true });
    for (const [role, nodes] of answers)
      log.add({ type: "role", role, nodes, among: [...design.nodes.keys()], isCorrection: true });
    onClose();
  }

  return (
    <Dialog
      open
      onClose={onClose}
      title="Correct a route or role"
      description="Choose from the components and connections in the diagram. The review lists each correction."
      footer={
        <>
          <p role="alert">{error}</p>
          <Button variant="primary" onClick={save}>
            Save and score again
          </Button>
        </>
      }
    >
      <div className={styles["stack"]}>
        {roles.map((role) => (
          <RoleField
            key={role.id}
            design={design}
            role={role}
            nodes={answers.get(role.id) ?? (role.isUnclear ? undefined : role.nodes)}
            onChange={(id, nodes) => setAnswers(new Map(answers).set(id, nodes))}
          />
        ))}
        {paths.map(({ journey }) => (
          <fieldset key={journey}>
            <legend>Route of {journeyPhrase(design, journey)}</legend>
            {renderCalls(drafts.get(journey) ?? design, journey, (edited) => edit(journey, edited))}
          </fieldset>
        ))}
      </div>
    </Dialog>
  );
}

const operations = [
  { value: "", label: "Same as request" },
  { value: "read", label: "Read" },
  { value: "write", label: "Write" },
] as const;

/** Lists the connections of each component that the journey reaches. */
function renderCalls(design: Design, journeyId: string, onEdit: (edited: CommandResult) => void): ReactElement[] {
  return wholeRouteOf(design, journeyId).flatMap(({ caller: callerId, calls }) =>
    routableEdges(design, callerId).map(({ edge: { id: edgeId }, target }) => {
      const name = `${nodeName(design, callerId)} → ${nodeName(design, target.node.id)}`;
      const index = calls.findIndex(({ edge }) => edge === edgeId);
      const at = { journeyId, callerId, edgeId, index };
      const toggle = () => onEdit(index === -1 ? joinRoute(design, at) : leaveRoute(design, at));
      return (
        <div key={edgeId} className={styles["call"]}>
          <label translate="no">
            <input type="checkbox" checked={index !== -1} onChange={toggle} /> {name}
          </label>
          {index !== -1 && ["store", "cache"].includes(target.kind.role) && (
            <SelectField
              label={`Operation of ${name}`}
              hideLabel
              value={calls[index]?.operation ?? ""}
              options={operations}
              onChange={(value) => onEdit(setCallOperation(design, { ...at, operation: value || undefined }))}
            />
          )}
        </div>
      );
    }),
  );
}
