import { ChevronDown, Plus } from "lucide-react";
import { type JSX, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { excluding } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector-group.module.css";

interface InspectorSectionProps {
  readonly title: string;
  /** A link or button at the end of the heading. */
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

/** A group that's always open. */
export function InspectorSection({ title, action, children }: InspectorSectionProps): JSX.Element {
  return (
    <div className={styles["section"]}>
      <div className={styles["heading"]}>
        <h3>{title}</h3>
        {action}
      </div>
      {children}
    </div>
  );
}

/** Keyed by title, so that a group stays open from one selection to the next. */
const openGroupsSlice = defineSlice<ReadonlySet<string>>(() => new Set());

export function setGroupOpen(session: Session, title: string, isOpen: boolean): void {
  const ui = uiStore(session);
  const others = [...ui.get(openGroupsSlice)].filter((other) => other !== title);
  ui.set(openGroupsSlice, new Set(isOpen ? [...others, title] : others));
}

interface HiddenGroup {
  readonly title: string;
  /** Opens the group and focuses its heading. */
  readonly show: () => void;
}

const hiddenGroupsSlice = defineSlice<readonly HiddenGroup[]>(() => []);

/** Offers the groups that are hidden because they're empty. */
export function EmptyGroups(): JSX.Element | null {
  const session = useSessionCommands();
  const groups = useUi(hiddenGroupsSlice);
  const heading = "Add details";
  if (groups.length === 0) return null;
  return (
    <InspectorGroup title={heading} summary={groups.map(({ title }) => title).join(", ")}>
      <div className={styles["additions"]}>
        {groups.map(({ title, show }) => (
          <Button
            key={title}
            size="small"
            icon={<Plus size={14} />}
            onClick={() => {
              show();
              setGroupOpen(session, heading, false);
            }}
          >
            {title}
          </Button>
        ))}
      </div>
    </InspectorGroup>
  );
}

interface InspectorGroupProps {
  readonly title: string;
  /** One line that describes the content. */
  readonly summary?: ReactNode;
  /** Replaces the summary while the group is open, so that its numbers don't appear twice. */
  readonly openSummary?: ReactNode;
  /** Keeps the group open, for example while it shows an error. */
  readonly isHeldOpen?: boolean;
  /** Hides the group while it's closed. Its inspector must render `EmptyGroups`, which offers it. */
  readonly isEmpty?: boolean;
  readonly children: ReactNode;
}

/** A folded group. It mounts its content only while it's open. */
export function InspectorGroup({
  title,
  summary,
  openSummary = summary,
  isHeldOpen = false,
  isEmpty = false,
  children,
}: InspectorGroupProps): JSX.Element | null {
  const session = useSessionCommands();
  const summaryId = useId();
  const isOpen = useUi(openGroupsSlice, (titles) => titles.has(title)) || isHeldOpen;
  const setOpen = (shouldOpen: boolean): void => setGroupOpen(session, title, shouldOpen);
  const toggle = useRef<HTMLButtonElement>(null);
  // A group must not disappear under the user who empties or closes it.
  const [isShown, setShown] = useState(false);
  if (!isShown && (isOpen || !isEmpty)) setShown(true);
  useEffect(() => {
    if (isShown) return;
    const ui = uiStore(session);
    const show = (): void => {
      flushSync(() => setGroupOpen(session, title, true));
      toggle.current?.focus();
    };
    const group = { title, show };
    ui.set(hiddenGroupsSlice, [...ui.get(hiddenGroupsSlice), group]);
    return () => ui.set(hiddenGroupsSlice, excluding(ui.get(hiddenGroupsSlice), [group]));
  }, [session, title, isShown]);
  if (!isShown) return null;
  return (
    <div className={styles["group"]}>
      <div className={styles["toggle"]}>
        <h3>
          <button
            ref={toggle}
            type="button"
            aria-expanded={isOpen}
            aria-describedby={summaryId}
            onClick={() => setOpen(!isOpen)}
          >
            {title}
          </button>
        </h3>
        <span id={summaryId}>{isOpen ? openSummary : summary}</span>
        <ChevronDown size={16} aria-hidden="true" data-open={isOpen} />
      </div>
      {isOpen ? (
        // Once a held group has focus, it must not close under the user when the hold ends.
        <div className={styles["content"]} onFocusCapture={isHeldOpen ? () => setOpen(true) : undefined}>
          {children}
        </div>
      ) : null}
    </div>
  );
}
