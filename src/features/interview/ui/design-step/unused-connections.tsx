import type { ReactElement } from "react";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import { findOffRoute, joinRoute } from "#src/core/editing/journeys/whole-route.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { confirmPathEvent } from "#src/features/interview/model/evaluation/confirmations.ts";
import { useLog } from "../interview-context.ts";
import { focusCanvas } from "../prompt-card/card-focus.ts";
import { StepSection } from "../step-parts/step-section.tsx";
import styles from "./design-step.module.css";

const reveal = (element: HTMLElement | null): void =>
  void element?.closest("section")?.scrollIntoView({ block: "nearest" });

/** Confirmed routes don't change as the diagram grows, so this lists what they leave out and offers to add it. */
export function UnusedConnections(): ReactElement | null {
  const log = useLog();
  const session = useSessionCommands();
  const design = useDesign();
  const unused = findOffRoute(design);
  if (unused.nodeIds.length + unused.connections.length === 0) return null;

  function join(edgeId: string, journeyIds: readonly string[]): void {
    focusCanvas();
    for (const journeyId of journeyIds) {
      const joined = joinRoute(design, { journeyId, edgeId });
      if (joined.ok) log.add(confirmPathEvent(joined.value, journeyId));
      else session.notify("problem", joined.problem.message);
    }
  }

  return (
    <StepSection title="Not on a route">
      {unused.nodeIds.length > 0 && (
        <p role="status">No request reaches {joinWithAnd(nodeNames(design, unused.nodeIds))}.</p>
      )}
      {unused.connections.map(({ edge, choices }) => (
        <Banner
          key={edge.id}
          tone="near"
          actions={choices.map((ids, index) => (
            <Button
              key={ids.join()}
              size="small"
              className={styles["join"]}
              variant={index === 0 ? "primary" : "default"}
              onClick={() => join(edge.id, ids)}
            >
              Add to {joinWithAnd(ids.map((id) => journeyName(design, id)))}
            </Button>
          ))}
        >
          <p ref={reveal}>
            No route uses {nodeName(design, edge.source)} → {nodeName(design, edge.target)}.
          </p>
        </Banner>
      ))}
    </StepSection>
  );
}
