import { Suspense, useEffect, useState } from "react";
import { addListener } from "#src/core/util/listeners.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { countInterviews } from "#src/features/interview/storage/running-interview.ts";
import { connection } from "../services.ts";
import { interviewListeners } from "./unsaved-interviews.ts";

const PastInterviewsList = lazyComponent(async () => (await import("./past-interviews-list.tsx")).PastInterviewsList);

/** Loads the interview list only if at least one interview is stored. */
export function PastInterviewsHost() {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const refreshCount = () => void countInterviews(connection).then(setCount);
    refreshCount();
    return addListener(interviewListeners, refreshCount);
  }, []);
  return <Suspense>{count > 0 && <PastInterviewsList count={count} />}</Suspense>;
}
