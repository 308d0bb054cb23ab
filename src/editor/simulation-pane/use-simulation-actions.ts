import { useEffect, useMemo, useRef } from "react";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useRegisteredActions, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useStartRun } from "./use-start-run.ts";

const noTrafficReason = ({ design }: SessionState) =>
  design.journeys.size === 0 ? "Add a journey first. The design has no traffic to simulate." : null;

export function useSimulationActions(): void {
  const session = useSessionCommands();
  const start = useStartRun();
  const latest = useRef(start);
  useEffect(() => {
    latest.current = start;
  }, [start]);
  const actions = useMemo((): readonly Action[] => {
    const begin = (mode: "measure" | "watch") => () => {
      session.showPage("traces");
      latest.current(mode);
    };
    const common = { group: "design", shortcuts: [], disabledReason: noTrafficReason } as const;
    return [
      {
        ...common,
        id: "simulate",
        name: "Run simulation",
        keywords: ["measure"],
        run: begin("measure"),
      },
      {
        ...common,
        id: "watch-simulation",
        name: "Watch simulation on the canvas",
        keywords: ["play", "animate", "live", "drawing"],
        run: begin("watch"),
      },
    ];
  }, [session]);
  useRegisteredActions(actions);
}
