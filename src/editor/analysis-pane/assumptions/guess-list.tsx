import { ChevronDown } from "lucide-react";
import { type ReactElement, useMemo, useRef, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { acceptGuesses, replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { type Guess, guessId, guessTableOf } from "#src/analysis/assumptions/guess.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { Command } from "#src/core/design/document.ts";
import { capitalize } from "#src/core/util/format.ts";
import { showSettings } from "#src/editor/shared/show-settings.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Menu, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { usePagedRows } from "../use-paged-rows.tsx";
import styles from "./assumptions.module.css";
import { focusSectionHeading } from "./focus-section-heading.ts";

export function GuessList({ guesses }: { readonly guesses: readonly Guess[] }): ReactElement {
  const { rows, more } = usePagedRows(guesses, 8);
  return (
    <>
      <ul className={styles["inputs"]}>
        {rows.map((guess) => (
          <GuessRow key={guessId(guess)} guess={guess} />
        ))}
      </ul>
      {more}
    </>
  );
}

/** Pointing at the row or focusing it highlights the guess on the canvas. */
function GuessRow({ guess }: { readonly guess: Guess }): ReactElement {
  const { type, record, subject, label, effect, reason, alternatives } = guess;
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const row = useRef<HTMLLIElement>(null);
  const [isActive, setActive] = useState(false);
  const outlined = useSession(({ design }) => (type === "rate" && design.journeys.get(record)?.source) || record);
  const members = useSession(({ design }) =>
    isActive && type === "set" ? findSets(design, catalog).get(record)?.members : undefined,
  );
  useOutline(useMemo(() => (isActive ? (members ?? [outlined]) : undefined), [isActive, members, outlined]));
  function decision<Args>(text: string, verb: string, command: Command<Args>, args: Args): MenuEntry {
    const onSelect = (): void => {
      if (session.runOrNotify(`${verb} guess for ${subject}`, command, args)) focusSectionHeading(row.current);
    };
    return { id: text, label: capitalize(text), onSelect };
  }
  const items: readonly MenuEntry[] = [
    decision("Confirm guess", "Confirm", acceptGuesses, { guesses: [guess] }),
    ...alternatives.map((each) => decision(each.label, "Change", replaceGuess, { ...guess, ...each })),
    { id: "settings", label: "Another value…", onSelect: () => showSettings(session, guessTableOf(type), record) },
  ];
  const trigger = (
    <PaneLink aria-label={`${label}, guess for ${subject}`}>
      {label} <ChevronDown size={12} />
    </PaneLink>
  );
  return (
    <li
      ref={row}
      onPointerEnter={() => setActive(true)}
      onPointerLeave={() => setActive(false)}
      onFocus={() => setActive(true)}
      onBlur={() => setActive(false)}
    >
      <div>
        <b>{isolateRtl(subject)}</b>
        {isReadOnly ? <span>{label}</span> : <Menu align="end" items={items} trigger={trigger} />}
      </div>
      <PaneNote>{isolateRtl(type === "set" ? `${effect}. ${reason}` : reason)}</PaneNote>
    </li>
  );
}
