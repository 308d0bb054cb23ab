import { ChevronDown } from "lucide-react";
import { type MouseEvent, useEffect, useId, useRef, useState } from "react";
import {
  applyLeadFix,
  isApplicable,
  type RecommendedFix,
  summarizeLeadFix,
} from "#src/analysis/advice/recommended-fix.ts";
import { peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { useIsReadOnly, useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { keepEdit } from "../comparison/keep-as-proposal.tsx";
import { BackgroundFailure } from "../failed-analysis/background-failure.tsx";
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
  const hasFailed = useSession((state) => state[subject.type].failure !== null);
  const [showsOthers, setShowsOthers] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  // The other fixes appear before their link, so Tab would skip them.
  useEffect(() => {
    if (showsOthers) list.current?.children[1]?.querySelector("button")?.focus();
  }, [showsOthers]);
  // The placeholder keeps the height of the last list, so that the content below stays still while the user edits.
  const height = useRef<number>(undefined);
  const wasEmpty = useRef(false);
  if (fixes !== undefined) wasEmpty.current = fixes.length === 0;
  if (hasFailed) return <BackgroundFailure type={subject.type} title="Couldn't check fixes" />;
  if (wasEmpty.current) return null;
  if (fixes === undefined) {
    return (
      <div className={styles["fixes"]} style={{ minHeight: height.current }}>
        <p className={styles["pending"]} aria-busy>
          Checking fixes…
        </p>
      </div>
    );
  }
  const measure = (block: HTMLElement | null): void => {
    if (block?.offsetHeight) height.current = block.offsetHeight;
  };
  const otherCount = fixes.length - 1;
  return (
    <div ref={measure} className={styles["fixes"]}>
      <ul ref={list} aria-label="Fixes">
        {fixes.slice(0, showsOthers ? undefined : 1).map((fix, index) => (
          <FixCard key={fix.title} fix={fix} isFirst={index === 0} isCompared={showsOthers && otherCount > 0} />
        ))}
      </ul>
      {otherCount > 0 && (
        <button
          type="button"
          className={styles["link"]}
          aria-expanded={showsOthers}
          onClick={() => setShowsOthers(!showsOthers)}
        >
          {showsOthers ? "Show fewer" : `${otherCount} other ${otherCount === 1 ? "fix" : "fixes"}`}
        </button>
      )}
    </div>
  );
}

interface FixCardProps {
  readonly fix: RecommendedFix;
  readonly isFirst: boolean;
  /** Alternatives can have the same brief title, so a list of them shows the full ones. */
  readonly isCompared: boolean;
}

function FixCard({ fix, isFirst, isCompared }: FixCardProps) {
  const [isOpen, setOpen] = useState(false);
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const summaryId = useId();
  const textId = useId();
  // A proposal is compared with the current design under the same traffic, so it doesn't keep the slider's load.
  const load = useSession((state) => (state.proposalId === null ? state.load : 1));
  const peakRate = useSession(({ headline }) => (headline === null ? 0 : peakRateOf(headline)));
  const canApply = !isReadOnly && isApplicable(fix);
  function apply({ currentTarget }: MouseEvent): void {
    const label = load === 1 ? fix.title : `${fix.title}, and keep the load`;
    const pane = currentTarget.parentElement?.closest<HTMLElement>("[tabindex]");
    if (!session.runOrNotify(label, applyLeadFix, { fix, load })) return;
    if (load !== 1) session.setLoad(1);
    const text = `Applied: ${fix.title}.${load === 1 ? "" : " Kept the new load."}`;
    session.notify("info", text, { label: "Undo", run: session.undo });
    if (fix.edit.newNodes !== undefined) refitDiagram(session);
    // The button is about to disappear.
    pane?.focus({ preventScroll: true });
  }
  const keep = (): boolean => keepEdit(session, fix.briefTitle ?? fix.title, applyLeadFix, { fix, load: 1 });
  const { unpriced = [] } = fix;
  const title = isOpen || isCompared ? fix.title : (fix.briefTitle ?? fix.title);
  return (
    <li className={styles["fix"]}>
      <button type="button" className={styles["summary"]} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <b>
          {isolateRtl(title)}
          <ChevronDown size={13} />
        </b>{" "}
        <span id={summaryId}>{summarizeLeadFix(fix)}</span>
      </button>
      {canApply && (
        <Button
          variant={isFirst ? "primary" : "default"}
          aria-label={`Apply: ${fix.title}`}
          aria-describedby={`${summaryId} ${textId}`}
          onClick={apply}
        >
          Apply
        </Button>
      )}
      <div className={styles["details"]} hidden={!isOpen}>
        <div id={textId}>
          <p>{isolateRtl(fix.outcome)}.</p>
          {unpriced.length > 0 && <p>The cost excludes {isolateRtl(formatNameList(unpriced))}.</p>}
          {fix.note && <p>{isolateRtl(fix.note)}</p>}
          {fix.tradeOff && <p>{isolateRtl(fix.tradeOff)}</p>}
          {canApply && load !== 1 && <p>Apply also sets the peak load to {formatRateOf(load * peakRate)}.</p>}
        </div>
        {canApply && (
          <button type="button" className={styles["link"]} aria-label={`Keep as proposal: ${fix.title}`} onClick={keep}>
            Keep as proposal
          </button>
        )}
      </div>
    </li>
  );
}
