import { EditorState } from "@codemirror/state";
import { EditorView, type ViewUpdate } from "@codemirror/view";
import { type ReactElement, useCallback, useState } from "react";
import type { SessionState } from "#src/editor/session/session.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { textPaneToggle } from "#src/editor/ui-store/text-pane-state.ts";
import { useIsReadOnly, useIsRedacted, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { keepFocus } from "#src/editor/widgets/dom-events.ts";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import { hideKeywords } from "./hide-keywords.ts";
import { mountEditor } from "./mount-editor.ts";
import { applyQuickFix, currentProblem } from "./problems.ts";
import styles from "./text-pane.module.css";
import { hidesGuesses, setTextView, textViewField } from "./text-view-field.ts";

/** The design in the text syntax. An edit in either one changes the other. */
export function TextPane({ engine }: { readonly engine: TextEngine }): ReactElement {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const isRedacted = useIsRedacted();
  const [update, setUpdate] = useState<ViewUpdate | null>(null);
  const proposalId = useSession((state) => state.proposalId);
  const subject = useSession(describeSubject);
  // biome-ignore lint/correctness/useExhaustiveDependencies: Each proposal gets an editor of its own.
  const mount = useCallback(
    (host: HTMLDivElement) =>
      mountEditor(host, session, isRedacted ? hideKeywords(engine) : engine, [
        EditorState.readOnly.of(isReadOnly),
        hidesGuesses.of(isRedacted),
        EditorView.updateListener.of((next) => {
          if (affectsFooter(next)) setUpdate(next);
        }),
      ]),
    [session, engine, isReadOnly, isRedacted, proposalId],
  );
  return (
    <div className={styles["pane"]} data-region="text">
      {subject && (
        <p className={styles["subject"]} role="status">
          {subject}
        </p>
      )}
      <div ref={mount} className={styles["editor"]} data-text-editor />
      {update && <Footer view={update.view} state={update.state} />}
    </div>
  );
}

/** Without proposals, the text can only be the design's. */
function describeSubject({ stored, proposalId }: SessionState): string | null {
  const open = stored.proposals.get(proposalId ?? "");
  if (open !== undefined) return `The whole design in proposal “${open.name}”`;
  return stored.proposals.size === 0 ? null : "The current design and its proposals";
}

/** Most keystrokes leave the footer as it is, so they skip rendering it. */
function affectsFooter({ startState, transactions }: ViewUpdate): boolean {
  const isRefreshed = transactions.some(({ effects }) => effects.some((effect) => effect.is(setTextView)));
  return isRefreshed || startState.field(textViewField).problems.length > 0;
}

function Footer({ view, state }: Pick<ViewUpdate, "view" | "state">): ReactElement {
  const problem = currentProblem(state);
  return (
    <div className={styles["footer"]}>
      <button type="button" className={styles["close"]} onClick={textPaneToggle.toggle}>
        Close text
      </button>
      <span aria-live="polite" data-note={problem?.isNote}>
        {problem && `Line ${state.doc.lineAt(problem.at.from).number}: ${problem.text} `}
      </span>
      {problem?.quickFix && !state.readOnly && (
        <button type="button" onMouseDown={keepFocus} onClick={() => applyQuickFix(view)}>
          {problem.quickFix.suggestion ? `Use ${problem.quickFix.suggestion}` : problem.quickFix.label}
        </button>
      )}
      {state.field(textViewField).hints.length > 0 && (
        <p>
          Gray text is a guess.
          {!state.readOnly && (
            <>
              {" Click it to accept or change it. "}
              <Kbd keys="Ctrl+." />
            </>
          )}
        </p>
      )}
      <a href="#/manual/text-syntax" target="_blank" rel="noreferrer">
        Syntax help
      </a>
    </div>
  );
}
