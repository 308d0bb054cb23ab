import type { ChangeType as Sign } from "#src/analysis/comparison/design-change.ts";
import styles from "./versions.module.css";

const symbols = { new: "+", gone: "−", changed: "~" } as const;

/** Shows the same change symbol as the canvas. The text beside it must name the change. */
export function ChangeIcon({ sign }: { readonly sign: Sign }) {
  return (
    <b className={styles["sign"]} aria-hidden="true">
      {symbols[sign]}
    </b>
  );
}
