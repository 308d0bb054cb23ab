import { Eye, FlaskConical, MessageCircleQuestionMark, X } from "lucide-react";
import type { Design } from "#src/core/design/document.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import type { RemovalResult } from "#src/core/what-if/assess-removal.ts";
import { extentOf } from "#src/core/what-if/drill/outage-facts.ts";
import { describeConsequence, describeRemoval, formatOutageName } from "#src/core/what-if/format-what-if.ts";
import type { Consequence } from "#src/core/what-if/outage-impact-types.ts";
import { useSaveScenario } from "#src/editor/shared/use-save-scenario.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./what-if.module.css";

interface WhatIfDetailProps {
  readonly design: Design;
  readonly consequence: Consequence;
  /** Whether the component can be removed permanently. Null if the outage isn't a component's. */
  readonly removal: RemovalResult | null;
  readonly onClose: () => void;
}

/** Describes the impact of the selected outage, with follow-up actions. */
export function WhatIfDetail({ design, consequence, removal, onClose }: WhatIfDetailProps) {
  const session = useSessionCommands();
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  const save = useSaveScenario();
  const [, updateSetup] = useSimulationSetup();
  const { loss: outage } = consequence;
  const name = formatOutageName(design, outage);
  const isScenario = outage.scope === "scenario";
  // Replicas defined in a database's settings have no node in the design, so scenarios and saved answers can't refer to
  // them.
  const isReplicaSet = isDerivedId(outage.target);
  const isNodeOutage = !isScenario && outage.scope !== "connection";
  return (
    <section className={styles["detail"]} aria-label={isScenario ? name : `If ${name} fails`}>
      <header>
        <h3>{isScenario ? name : `If ${name} fails`}</h3>
        <IconButton label="Close" icon={<X size={14} />} size="small" onClick={onClose} />
      </header>
      <ul>
        {describeConsequence(design, consequence).map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {removal === null ? null : (
        <p>
          <b>Can {design.nodes.get(removal.node)?.name ?? removal.node} be removed?</b>{" "}
          {describeRemoval(design, removal)}
        </p>
      )}
      <div className={styles["buttons"]}>
        {isNodeOutage && !isReplicaSet ? (
          <Button
            size="small"
            icon={<MessageCircleQuestionMark size={14} />}
            onClick={() => showDrill(session, { page: "answers", node: outage.target, extent: extentOf(outage) })}
          >
            Start failure drill
          </Button>
        ) : null}
        <Button
          size="small"
          icon={<Eye size={14} />}
          onClick={() => session.setWhatIfEffects([...whatIfEffects, ...outage.effects])}
        >
          Apply as what-if
        </Button>
        {isReplicaSet ? null : (
          <Button
            size="small"
            icon={<FlaskConical size={14} />}
            onClick={() => {
              if (!isScenario) {
                save(outage.effects);
                return;
              }
              updateSetup({ scenario: outage.target });
              session.showPage("traces");
            }}
          >
            {isScenario ? "Simulate" : "Save as scenario"}
          </Button>
        )}
      </div>
    </section>
  );
}
