import type { ReactElement } from "react";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import type { RouteQuestion } from "#src/features/interview/model/conversation/route-question.ts";
import { confirmPathEvent } from "#src/features/interview/model/evaluation/confirmations.ts";
import { joinRoute } from "#src/features/interview/model/routes/correct-route.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useCandidateSession } from "../interview-context.ts";

/** Offers to add a connection that no route takes, such as one to a router's new target. */
export function UnusedConnections({ edge, choices }: RouteQuestion): ReactElement {
  const { log, interviewer } = useCandidateSession();
  const session = useSessionCommands();
  const design = useDesign();

  function join(edgeId: string, journeyIds: readonly string[]): void {
    for (const journeyId of journeyIds) {
      const joined = joinRoute(design, { journeyId, edgeId });
      if (joined.ok) log.add(confirmPathEvent(joined.value, journeyId));
      else session.notify("problem", joined.problem.message);
    }
  }

  return (
    <>
      <Bubble>
        Which of these requests use {nodeName(design, edge.source)} → {nodeName(design, edge.target)}?
      </Bubble>
      <Replies>
        {choices.map((ids) => (
          <Button key={ids.join()} onClick={() => join(edge.id, ids)}>
            Add to {joinWithAnd(ids.map((id) => journeyPhrase(design, id)))}
          </Button>
        ))}
        <Button variant="quiet" onClick={() => interviewer.dismissEdge(edge.id)}>
          None
        </Button>
      </Replies>
    </>
  );
}
