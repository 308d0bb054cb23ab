import type { ReactElement, ReactNode } from "react";
import { capitalize } from "#src/core/util/format.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import type { Turn } from "#src/features/interview/model/conversation/transcript.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { useInterview } from "../interview-context.ts";
import styles from "./conversation.module.css";

interface BubbleProps {
  readonly speaker?: Turn["speaker"];
  readonly children: ReactNode;
}

/** The viewer's own messages are on the right. */
export function Bubble({ speaker = "interviewer", children }: BubbleProps): ReactElement {
  const { log, round } = useInterview();
  const isOwn = (log.by === candidate) === (speaker === "candidate");
  const isCheck = speaker === "automatic check";
  const isPrivate = isCheck && round.endedAtMs === null;
  const label = `${capitalize(speaker)}${isPrivate ? ", hidden from the candidate" : ""}: `;
  return (
    <div className={styles["bubble"]} data-own={isOwn} data-private={isPrivate}>
      {isCheck ? <small>{label}</small> : <VisuallyHidden>{label}</VisuallyHidden>}
      {children}
    </div>
  );
}

interface ChoicesProps {
  /** The accessible name. Show the question in a bubble before the choices. */
  readonly label: string;
  readonly options: readonly string[];
  /** The indexes of the options that are on, if several can be. */
  readonly selected?: readonly number[] | undefined;
  readonly onChoose: (index: number) => void;
}

/** Buttons, because an arrow key in a radio group would submit an answer. */
export function Choices({ label, options, selected, onChoose }: ChoicesProps): ReactElement {
  return (
    <fieldset className={styles["choices"]} aria-label={label}>
      {[...options.entries()].map(([position, option]) => (
        <button
          key={`${label} ${position}`}
          type="button"
          aria-pressed={selected?.includes(position)}
          // The second click of a double-click would answer the next question, which appears in the same position.
          onClick={({ detail }) => detail < 2 && onChoose(position)}
        >
          {option}
        </button>
      ))}
    </fieldset>
  );
}

export function Replies({ children }: { readonly children: ReactNode }): ReactElement {
  return <div className={styles["replies"]}>{children}</div>;
}
