import { type JSX, useEffect, useRef } from "react";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { formatRiskCount } from "#src/core/risks/open-risks.ts";
import { RiskCard } from "#src/editor/shared/risks/risk-card.tsx";
import { useNodeRisks } from "#src/editor/shared/risks/use-risks.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";

/** Shows a component's worst risk, with a link to all of them. */
export function NodeRisks({ id }: { readonly id: string }): JSX.Element {
  const session = useSessionCommands();
  const risks = useNodeRisks(id);
  const area = useRef<HTMLDivElement>(null);
  useEffect(() => (area.current === null ? undefined : holdHeightWhileClicking(area.current)), []);
  const [worst] = risks;
  return (
    <div ref={area} className={styles["risks"]}>
      {worst === undefined ? null : <RiskCard key={findingKey(worst)} risk={worst} />}
      {risks.length < 2 ? null : (
        <button type="button" className={styles["link"]} onClick={() => showFindingsOf(session, id)}>
          All {formatRiskCount(risks.length)} of this component
        </button>
      )}
    </div>
  );
}

const holdMs = 1200;

/**
 * An edit can change the risk above the settings, which would move a stepper away between two clicks. So the area keeps
 * its height for a moment after each click on a setting. Returns a function that stops this.
 */
function holdHeightWhileClicking(area: HTMLElement): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const hold = ({ target }: PointerEvent): void => {
    if (
      !(target instanceof Element) ||
      area.contains(target) ||
      target.closest("button, [type=checkbox], [type=radio]") === null
    )
      return;
    area.style.height = `${area.getBoundingClientRect().height}px`;
    area.style.overflow = "clip";
    clearTimeout(timer);
    timer = setTimeout(() => area.removeAttribute("style"), holdMs);
  };
  const content = area.parentElement;
  content?.addEventListener("pointerdown", hold);
  return () => {
    clearTimeout(timer);
    content?.removeEventListener("pointerdown", hold);
  };
}
