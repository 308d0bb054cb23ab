import { useMemo, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyWithVerb } from "#src/core/design/names.ts";
import { hasOwnJourneys, type Question } from "#src/features/interview/model/questions/question.ts";
import { guessTraffic, withTraffic } from "#src/features/interview/model/steps/own-journeys.ts";

export interface TrafficEditorProps {
  readonly traffic: Design;
  readonly onChange: (traffic: Design) => void;
  /** Null while the rows still follow the prompt. */
  readonly onReset: (() => void) | null;
}

interface OwnTraffic {
  /** The question to start, with the table's journeys. */
  readonly question: Question | null;
  /** Null if the question has its own traffic. */
  readonly editor: TrafficEditorProps | null;
  /** Why the interview can't start with these rows. */
  readonly problem: string | null;
}

/**
 * Holds the traffic of a question that has no journeys. The rows follow the prompt until someone edits them.
 * @param key identifies the question while its prompt changes
 */
export function useOwnTraffic(given: Question | null, key: string): OwnTraffic {
  const [edits, setEdits] = useState<ReadonlyMap<string, Design | null>>(new Map());
  return useMemo(() => {
    if (given === null || !hasOwnJourneys(given)) return { question: given, editor: null, problem: null };
    const edited = edits.get(key);
    const traffic = edited ?? guessTraffic(given);
    const onChange = (design: Design | null): void => setEdits(new Map(edits).set(key, design));
    const idle = [...traffic.journeys.values()].find(({ ratePerSecond }) => !ratePerSecond);
    return {
      question: withTraffic(given, traffic),
      editor: { traffic, onChange, onReset: edited ? () => onChange(null) : null },
      problem: idle
        ? `${journeyWithVerb(traffic, idle.id, "has", "have")} no traffic. Enter a rate, or delete the journey.`
        : null,
    };
  }, [given, key, edits]);
}
