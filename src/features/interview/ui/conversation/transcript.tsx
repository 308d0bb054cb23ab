import { type ReactElement, type ReactNode, useMemo } from "react";
import { descending, findById } from "#src/core/util/collections.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import {
  type Turn,
  transcriptOf,
  verdictLabels,
  withoutAutomaticChecks,
} from "#src/features/interview/model/conversation/transcript.ts";
import { deepDivesOf } from "#src/features/interview/model/deep-dives/deep-dive-state.ts";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { CopyTopicButton } from "../copy-topic-button.tsx";
import { useInterview } from "../interview-context.ts";
import { Bubble } from "./bubbles.tsx";
import styles from "./conversation.module.css";

/** The conversation so far. `children` are the controls that continue it. */
export function Transcript({ children }: { readonly children?: ReactNode }): ReactElement {
  const { log, recording, round } = useInterview();
  const all = useMemo(() => transcriptOf(recording), [recording]);
  const isRunning = round.endedAtMs === null;
  const turns = isRunning && log.by === candidate ? withoutAutomaticChecks(all) : all;

  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it.
    <section className={styles["transcript"]} aria-label="Conversation" tabIndex={0}>
      <div ref={isRunning ? followEnd : null} className={styles["turns"]}>
        <div role="log" className={styles["turns"]}>
          {turns.map((turn) => (
            <TurnBubble key={turn.key} turn={turn} />
          ))}
        </div>
        <div ref={catchFocus} className={styles["turns"]} aria-live="polite" tabIndex={-1} data-pending>
          {children}
        </div>
      </div>
    </section>
  );
}

/** A reply's button disappears after it's used, which would leave nothing focused. */
function catchFocus(container: HTMLDivElement): () => void {
  let clicked: EventTarget | null = null;
  const observer = new MutationObserver(() => {
    if (!(clicked instanceof Node) || clicked.isConnected) return;
    clicked = null;
    if (document.activeElement === document.body) container.focus({ preventScroll: true });
  });
  container.addEventListener("click", ({ target }) => {
    clicked = target;
  });
  observer.observe(container, { childList: true, subtree: true });
  return () => observer.disconnect();
}

function followEnd(content: HTMLDivElement): () => void {
  const scroller = content.parentElement ?? content;
  const observer = new ResizeObserver(() => scroller.scrollTo({ top: scroller.scrollHeight }));
  observer.observe(content);
  observer.observe(scroller);
  return () => observer.disconnect();
}

function TurnBubble({ turn }: { readonly turn: Turn }): ReactElement {
  const { speaker, text, verdict, about = [] } = turn;
  const { log, recording } = useInterview();
  const isCandidate = log.by === candidate;
  const closed = findById(deepDivesOf(recording.question), turn.closesTopic);
  const { nodes, journeys } = useSessionCommands().getDesign();
  if (turn.isApproach)
    return (
      <p className={styles["approach"]} data-own={isCandidate}>
        {isCandidate ? "You chose" : "The candidate chose"} <b>{text}</b>
      </p>
    );
  const names = about
    .flatMap((id) => (nodes.get(id) ?? journeys.get(id))?.name || [])
    .sort(descending(({ length }) => length));
  return (
    <Bubble speaker={speaker}>
      {[...text.split("\n").entries()].map(([position, line]) => (
        <p key={position}>
          {verdict && position === 0 && <b data-verdict={verdict}>{verdictLabels[verdict]} </b>}
          {withBoldNames(line, names)}
        </p>
      ))}
      {closed && <CopyTopicButton dive={closed} />}
    </Bubble>
  );
}

function withBoldNames(text: string, [name, ...others]: readonly string[]): ReactNode {
  if (name === undefined) return text;
  const start = text.lastIndexOf(name);
  if (start === -1 || /\w/.test(text.charAt(start + name.length))) return withBoldNames(text, others);
  return (
    <>
      {withBoldNames(text.slice(0, start), others)}
      <b>{name}</b>
      {withBoldNames(text.slice(start + name.length), others)}
    </>
  );
}
