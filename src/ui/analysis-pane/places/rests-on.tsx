import { useState } from "react";
import { catalogue } from "#library/catalogue.ts";
import { formatMultiple } from "#src/base/format.ts";
import { decidingInWords, decidingTitle } from "#src/insights/sensitivity/deciding-in-words.ts";
import type { DecidingValue } from "#src/insights/sensitivity/deciding-values.ts";
import { useSession } from "#src/ui/use-session.ts";
import pane from "../pane.module.css";
import { useBacking } from "../use-backing.ts";
import { Block } from "./block.tsx";
import styles from "./places.module.css";
import { UnstatedRow } from "./unstated-row.tsx";

const keyOf = ({ of, id, setting }: DecidingValue): string => `${of} ${id} ${setting}`;

/** Beside the verdict: the way to these values, which a small window has out of sight. */
export function ToRestsOn() {
  return (
    <>
      {" "}
      <button
        type="button"
        className={pane["inline"]}
        onClick={({ currentTarget }) => {
          const values = currentTarget.closest("[role=tabpanel]")?.querySelector<HTMLElement>("[data-rests-on]");
          values?.closest("section")?.scrollIntoView({ block: "nearest" });
          (values?.querySelector("button") ?? values)?.focus({ preventScroll: true });
        }}
      >
        What this assumes
      </button>
    </>
  );
}

/** The values that nobody stated and that would move the verdict most. */
export function RestsOn() {
  const design = useSession((state) => state.design);
  const { backing, isCurrent, hasFailed, leftAtLoad, renew } = useBacking(false);
  // A value that is being written is stated with its first digit, and keeps its row until it is left.
  const [kept, keep] = useState<{ readonly found: DecidingValue; readonly place: number } | null>(null);
  const newest = backing?.deciding ?? [];
  const others = newest.filter((found) => kept === null || keyOf(found) !== keyOf(kept.found));
  const values = kept === null ? newest : others.toSpliced(kept.place, 0, kept.found).slice(0, 3);
  return (
    <Block title={decidingTitle} to={[]}>
      <div data-rests-on tabIndex={-1} aria-busy={!isCurrent && !hasFailed && leftAtLoad === null}>
        {leftAtLoad === null ? null : (
          <p className={styles["quiet"]}>
            Tried at load {formatMultiple(leftAtLoad)}.{" "}
            <button
              type="button"
              className={pane["inline"]}
              onClick={({ currentTarget }) => {
                currentTarget.closest<HTMLElement>("[data-rests-on]")?.focus({ preventScroll: true });
                renew();
              }}
            >
              Try at this load
            </button>
          </p>
        )}
        {values.length > 0 ? null : (
          <p className={styles["quiet"]}>
            {backing !== null
              ? "None of the defaults that were tried moves it."
              : hasFailed
                ? "This could not be worked out."
                : "Trying other values."}
          </p>
        )}
        <ul className={styles["unstated"]}>
          {values.map((found, place) => {
            const words = decidingInWords(design, catalogue, found);
            return words === null ? null : (
              <UnstatedRow
                key={keyOf(found)}
                found={found}
                words={words}
                onEnter={() => keep({ found, place })}
                onLeave={() => keep(null)}
              />
            );
          })}
        </ul>
      </div>
    </Block>
  );
}
