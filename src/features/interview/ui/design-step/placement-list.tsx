import { type ReactElement, useMemo, useRef, useState } from "react";
import { nodeNames } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import { listPlacements } from "#src/features/interview/model/evaluation/confirmations.ts";
import { listHolderChoices } from "#src/features/interview/model/evaluation/entities/list-holder-choices.ts";
import type { Placement } from "#src/features/interview/model/evaluation/entities/place-entities.ts";
import { placementId } from "#src/features/interview/model/questions/question-entities.ts";
import { Bubble, Choices } from "../conversation/bubbles.tsx";
import { useInterview, useLog } from "../interview-context.ts";
import styles from "./route-list.module.css";

/** Lists where each of the question's entities lives. Opening one offers the diagram's stores. */
export function PlacementList(): ReactElement | null {
  const { recording, round } = useInterview();
  const design = useDesign();
  const placements = useMemo(() => listPlacements(recording, design, round), [recording, design, round]);
  if (placements.length === 0) return null;
  return (
    <>
      <Bubble>Is this where your data lives? Click a row to choose another store.</Bubble>
      <ul className={styles["routes"]} aria-label="Data" aria-live="off">
        {placements.map((placement) => (
          <PlacementRow key={placement.entity.id} {...placement} />
        ))}
      </ul>
    </>
  );
}

function PlacementRow(placement: Placement): ReactElement {
  const { entity, holders, isAnswered } = placement;
  const log = useLog();
  const design = useDesign();
  const [isOpen, setIsOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  const question = `Where do the ${entity.plural} live?`;
  const stores = listHolderChoices(design, placement);

  function choose(index: number): void {
    const nodes = stores.slice(index, index + 1);
    log.add({ type: "role", role: placementId(entity), nodes, among: [...design.nodes.keys()] });
    setIsOpen(false);
    toggle.current?.focus();
  }

  return (
    <li>
      <button ref={toggle} type="button" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        <b>{capitalize(entity.plural)}</b> {nodeNames(design, holders).join(", ") || "No store"}
        {!isAnswered && holders.length > 0 && " (suggested)"}
      </button>
      {isOpen && (
        <div>
          <p>{question}</p>
          <Choices
            label={question}
            options={nodeNames(design, stores)}
            selected={[...holders.keys()]}
            onChoose={choose}
          />
        </div>
      )}
    </li>
  );
}
