import { type ReactElement, useState } from "react";
import { omit } from "#src/core/design/commands/command-result.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Journey } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { hasOwnJourneys } from "#src/features/interview/model/questions/question.ts";
import { listFeatures, quoteNames } from "#src/features/interview/model/steps/features.ts";
import {
  clientsOf,
  isGeneral,
  setFeatureJourney,
  unansweredJourneys,
} from "#src/features/interview/model/steps/own-journeys.ts";
import { readValue } from "#src/features/interview/model/steps/read-estimates.ts";
import { Bubble, Replies } from "../conversation/bubbles.tsx";
import { useInterview } from "../interview-context.ts";

/** If the prompt has no journeys, asks about the candidate's, one at a time. */
export function JourneyQuestions(): ReactElement | null {
  const { recording, round } = useInterview();
  return hasOwnJourneys(recording.question) && round.endedAtMs === null ? <NextQuestion /> : null;
}

function NextQuestion(): ReactElement | null {
  const { recording, round } = useInterview();
  const design = useDesign();
  const [reopenedId, setReopenedId] = useState("");
  const journey =
    design.journeys.get(reopenedId) ?? unansweredJourneys(design, round, recording.events, recording.question.asks)[0];
  const answered = [...design.journeys.values()].map((one) => ({ value: one.id, label: recordName(one) }));
  if (!journey)
    return round.phase === "deepen" || answered.length === 0 ? null : (
      <SelectField
        label="Change an answer"
        value=""
        options={[{ value: "", label: "Choose a journey" }, ...answered]}
        onChange={setReopenedId}
      />
    );
  // Until the candidate draws, they can still list features.
  if (listFeatures(design, round).length + design.edges.size === 0) return null;
  return (
    <JourneyQuestion
      key={`${journey.id} ${journey.source} ${journey.ratePerSecond}`}
      journey={journey}
      onAnswer={() => setReopenedId("")}
    />
  );
}

function JourneyQuestion({
  journey,
  onAnswer,
}: {
  readonly journey: Journey;
  readonly onAnswer: () => void;
}): ReactElement {
  const { log, round, recording } = useInterview();
  const session = useSessionCommands();
  const design = useDesign();
  const clients = clientsOf(design).map(({ id }) => ({ value: id, label: nodeName(design, id) }));
  const [source, setSource] = useState(journey.source);
  const [rateText, setRateText] = useState(String(Number((journey.ratePerSecond ?? 0).toPrecision(4))));
  const ratePerSecond = readValue(rateText, "per second");

  function say(text: string): void {
    log.add({ type: "message", text: `${quoteNames([journey])} ${text}.` });
    onAnswer();
  }

  function answer(operation = journey.operation ?? "read"): void {
    if (!ratePerSecond) return;
    // A route that was confirmed for a read would keep sending writes to the cache.
    const kept = operation === journey.operation && source === journey.source ? journey : omit(journey, "route");
    session.run("Set journey", setFeatureJourney, {
      journey: { ...kept, source, operation, ratePerSecond },
      round,
      prompt: recording.question.asks,
    });
    say(
      `${operation}s at a peak of ${formatRateOf(ratePerSecond)}${clients.length > 1 ? ` from ${nodeName(design, source)}` : ""}`,
    );
  }

  function leaveOut(): void {
    if (design.journeys.has(journey.id)) session.run("Delete journey", removeJourney, journey);
    say("isn't a request");
  }

  return (
    <>
      <Bubble>
        <p>
          <b>{journey.name}</b>: {isGeneral(journey) ? "how often does that happen?" : "does that read or write data?"}
        </p>
      </Bubble>
      <TextField
        label="Peak requests per second"
        hint="To change it, enter a rate or a calculation, such as 2M/day * 3."
        value={rateText}
        error={ratePerSecond ? undefined : "Enter a rate, such as 500 or 2M/day * 3."}
        onCommit={setRateText}
      />
      {clients.length > 1 && <SelectField label="Sent by" value={source} options={clients} onChange={setSource} />}
      <Replies>
        {isGeneral(journey) ? (
          <Button onClick={() => answer()}>Use this rate</Button>
        ) : (
          <>
            <Button onClick={() => answer("read")}>Reads</Button>
            <Button onClick={() => answer("write")}>Writes</Button>
          </>
        )}
        <Button variant="quiet" onClick={leaveOut}>
          Not a request
        </Button>
      </Replies>
    </>
  );
}
