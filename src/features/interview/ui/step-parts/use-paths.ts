import { useMemo } from "react";
import { useStore } from "zustand";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { listPaths, type PathState } from "#src/features/interview/model/evaluation/confirmations.ts";
import type { InterviewLog } from "#src/features/interview/state/interview-log.ts";

export function usePaths(log: InterviewLog): readonly PathState[] {
  const design = useSession((state) => state.design);
  const recording = useStore(log.store, (state) => state.recording);
  const round = useStore(log.store, (state) => state.round);
  return useMemo(() => listPaths(recording, design, round), [recording, design, round]);
}
