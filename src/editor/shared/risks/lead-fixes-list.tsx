import { type MouseEvent, useId, useRef } from "react";
import { applyLeadFix, describeLeadFix, type LeadFix } from "#src/analysis/advice/lead-fix.ts";
import { peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { useIsReadOnly, useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { KeepButton, keepEdit } from "../comparison/keep-as-proposal.tsx";
import { refitDiagram } from "../refit-diagram.ts";
import { useBackgroundAnalysis } from "../use-background-analysis.ts";
import styles from "./lead-fixes.module.css";

export interface FixListProps {
  readonly nodeId?: string | undefined;
}

export function FixList({ nodeId }: FixListProps) {
  const load = useLoad();
  const whatIfEffects = useSession((state) => state.whatIfEffects);
  // A blocked component needs the fix of the one that it waits for.
  const node = useSession(({ nodeMetrics }) => nodeId && ownerId(nodeMetrics.get(nodeId)?.blockedBy ?? nodeId));
  const subject = node === undefined ? ({ type: "fixes" } as const) : ({ type: "nodeFixes", node } as const);
  const fixes = useBackgroundAnalysis<typeof subject.type>({ ...subject, load, whatIfEffects });
  const failure = useSession((state) => state[subject.type].failure);
  // The placeholder keeps the height of the last list, so that the content below stays still while the user edits.
  const height = useRef<number>(undefined);
  const wasEmpty = useRef(true);
  // An overload almost always has a fix, but a refinement can still clear a missed SLO.
  const expectsFixes = useSession(({ headline }) => node !== undefined || headline?.verdict.overloaded === true);
  if (fixes !== undefined) wasEmpty.current = fixes.length === 0;
  if (wasEmpty.current && (fixes !== undefined || !expectsFixes)) return null;
  if (fixes === undefined) {
    return (
      <p className={styles["pending"]} style={{ minHeight: height.current }} aria-busy={failure === null}>
        {failure ?? "Checking fixes…"}
      </p>
    );
  }
  const measure = (list: HTMLElement | null): void => {
    if (list?.offsetHeight) height.current = list.offsetHeight;
  };
  return (
    <ul ref={measure} className={styles["list"]} aria-label="Fixes">
      {fixes.map((fix, index) => (
        <FixCard key={fix.title} fix={fix} isFirst={index === 0} />
      ))}
    </ul>
  );
}

function FixCard({ fix, isFirst }: { readonly fix: LeadFix; readonly isFirst: boolean }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const textId = useId();
  // A proposal is compared with the current design under the same traffic, so it doesn't keep the slider's load.
  const load = useSession((state) => (state.proposalId === null ? state.load : 1));
  const peakRate = useSession(({ headline }) => (headline === null ? 0 : peakRateOf(headline)));
  const canApply = !isReadOnly && fix.edits.length > 0;
  function apply({ currentTarget }: MouseEvent): void {
    const label = load === 1 ? fix.title : `${fix.title}, and keep the load`;
    const pane = currentTarget.parentElement?.closest<HTMLElement>("[tabindex]");
    if (!session.runOrNotify(label, applyLeadFix, { fix, load })) return;
    if (load !== 1) session.setLoad(1);
    const text = `Applied: ${fix.title}.${load === 1 ? "" : " Kept the new load."}`;
    session.notify("info", text, { label: "Undo", run: session.undo });
    if (fix.edits.some(({ newNodes }) => newNodes !== undefined)) refitDiagram(session);
    // The button is about to disappear.
    pane?.focus({ preventScroll: true });
  }
  const keep = (): boolean => keepEdit(session, fix.shortTitle ?? fix.title, applyLeadFix, { fix, load: 1 });
  const button = (
    <Button
      variant={isFirst ? "primary" : "default"}
      aria-label={`Apply: ${fix.title}`}
      aria-describedby={textId}
      onClick={apply}
    >
      Apply
    </Button>
  );
  const action =
    fix.tradeOff === "" ? (
      button
    ) : (
      <Tooltip content={fix.tradeOff} side="top">
        {button}
      </Tooltip>
    );
  return (
    <li className={styles["fix"]}>
      <div>
        <b>{isolateRtl(fix.title)}</b>
        <div id={textId}>
          <p>{isolateRtl(describeLeadFix(fix))}</p>
          {fix.note === "" ? null : <p>{isolateRtl(fix.note)}</p>}
          {canApply && load !== 1 && <p>Apply also sets the peak load to {formatRateOf(load * peakRate)}.</p>}
          <p hidden>{fix.tradeOff}</p>
        </div>
      </div>
      {canApply && (
        <span className={styles["actions"]}>
          <KeepButton title={fix.title} onClick={keep} />
          {action}
        </span>
      )}
    </li>
  );
}
