import { Check, Circle } from "lucide-react";
import type { ReactElement } from "react";
import { type RefObject, useRef } from "react";
import type { Design } from "#src/core/design/document.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { EndpointEditor } from "#src/editor/shared/data-model/endpoint-editor.tsx";
import { EntityEditor } from "#src/editor/shared/data-model/entity-editor.tsx";
import { type RecordNoun, useAddFieldDraft } from "#src/editor/shared/data-model/use-add-field-draft.ts";
import { useDesign, useSession } from "#src/editor/ui-store/use-session.ts";
import {
  assessApi,
  assessEntities,
  journeyCoverage,
  lockedDesign,
} from "#src/features/interview/model/data-model/assess-data-model.ts";
import { specOf } from "#src/features/interview/model/recording/recording.ts";
import { ServerAssignments, StoreAssignments } from "../data-model/owner-assignments.tsx";
import { ApiTables, EntityTable, EntityTables, ModelApiTable } from "../data-model/tables.tsx";
import { useInterview } from "../interview-context.ts";
import { LockAndCompare } from "../step-parts/lock-and-compare.tsx";
import { HelpText, StepSection } from "../step-parts/step-section.tsx";
import { AssessmentList } from "./assessment-list.tsx";
import styles from "./steps.module.css";

export function EntitiesStep(): ReactElement {
  const { recording, round } = useInterview();
  const { editor, canLock } = useLockGuard("entity");
  // The recording lags behind edits by up to a second.
  const design = useDesign();
  const isLocked = round.locked.has("entities");
  return (
    <>
      {isLocked ? (
        <EntityTables design={lockedDesign(recording, "entities")} />
      ) : (
        <div ref={editor} className={styles["stack"]}>
          <HelpText>
            List the main types of data that the system stores, each with its key and fields. You'll choose their stores
            after you draw.
          </HelpText>
          <EntityEditor />
        </div>
      )}
      <LockAndCompare
        step="entities"
        onLock={canLock}
        // The stores would give away the high-level design, so only the review shows them.
        modelAnswer={({ entities }) =>
          entities.length === 0 ? null : <EntityTable rows={entities.map((entity) => ({ ...entity, store: "" }))} />
        }
        checklist={recording.question.answer?.entityChecklist ?? []}
      >
        {isLocked && <AssessmentList assessments={assessEntities(recording, round, design)} />}
        <StoreAssignments />
      </LockAndCompare>
    </>
  );
}

export function ApiStep(): ReactElement {
  const { recording, round } = useInterview();
  const { editor, canLock } = useLockGuard("endpoint");
  const isLocked = round.locked.has("api");
  const spec = specOf(recording);
  return (
    <>
      {isLocked ? (
        <ApiTables design={lockedDesign(recording, "api")} />
      ) : (
        <div ref={editor} className={styles["stack"]}>
          <HelpText>
            Define an endpoint for each journey, with notes on pagination, idempotency, and authentication. Use EVENT
            for a WebSocket message, queue message, or scheduled job.
          </HelpText>
          <EndpointEditor />
          <Coverage spec={spec} />
        </div>
      )}
      <LockAndCompare
        step="api"
        onLock={canLock}
        modelAnswer={(answer) => (answer.api.length === 0 ? null : <ModelApiTable design={spec} answer={answer} />)}
        checklist={recording.question.answer?.apiChecklist ?? []}
      >
        {isLocked && <AssessmentList assessments={assessApi(recording, round)} />}
        <ServerAssignments />
      </LockAndCompare>
    </>
  );
}

/** Shown before locking, so that the candidate doesn't fail the check by forgetting to choose an endpoint's journey. */
function Coverage({ spec }: { readonly spec: Design }): ReactElement {
  const endpoints = useSession(({ design }) => design.endpoints);
  return (
    <StepSection title="Journeys to cover">
      <ul className={styles["results"]}>
        {journeyCoverage(spec, { endpoints }).map(({ journey: { id, name = id }, endpoints: { length } }) => (
          <li key={id} data-met={length > 0 || undefined}>
            {length > 0 ? <Check /> : <Circle />}
            <span>{name}</span>{" "}
            <span className={styles["quiet"]}>
              {length > 0 ? formatQuantity(length, "endpoint") : "No endpoint yet"}
            </span>
          </li>
        ))}
      </ul>
    </StepSection>
  );
}

interface LockGuard {
  /** Attach it to an element around the editor. */
  readonly editor: RefObject<HTMLDivElement | null>;
  readonly canLock: () => boolean;
}

/** Prevents locking while the editor's add field has text, which would otherwise be left out of the answer. */
function useLockGuard(noun: RecordNoun): LockGuard {
  const { text, setText } = useAddFieldDraft(noun);
  const editor = useRef<HTMLDivElement>(null);
  function canLock(): boolean {
    if (text.trim() === "") return true;
    setText(text, `Press Enter to add this ${noun}, or clear the field. Then lock your answer.`);
    editor.current?.querySelector<HTMLElement>("form input")?.focus();
    return false;
  }
  return { editor, canLock };
}
