import { type ReactElement, useState } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import type { DeepDive } from "#src/features/interview/model/questions/model-answer.ts";
import { Replies } from "../conversation/bubbles.tsx";
import { CopyTopicButton } from "../copy-topic-button.tsx";
import { AnswerComparison } from "./answer-comparison.tsx";

interface ComparisonStepProps {
  readonly dive: DeepDive;
  readonly onDone: () => void;
}

/** The pane is too narrow for two answers. The dialog waits for a click, because it covers the follow-up's verdict. */
export function ComparisonStep({ dive, onDone }: ComparisonStepProps): ReactElement {
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Replies>
        <Button variant="primary" onClick={() => setIsOpen(true)}>
          Show model answer
        </Button>
      </Replies>
      <Dialog
        open={isOpen}
        width="large"
        title={dive.title}
        description={dive.prompt}
        onClose={() => setIsOpen(false)}
        footer={
          <>
            <CopyTopicButton dive={dive} />
            <Button variant="primary" onClick={onDone}>
              Continue
            </Button>
          </>
        }
      >
        <AnswerComparison dive={dive} />
      </Dialog>
    </>
  );
}
