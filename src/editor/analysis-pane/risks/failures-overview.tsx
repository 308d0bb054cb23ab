import { ChevronRight } from "lucide-react";
import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { diffFindings } from "#src/core/comparison/finding-diff.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import { findingsByTier, potentialRisksTitle, topFindings } from "#src/core/findings/rank-findings.ts";
import { dataHeadline } from "#src/core/metrics/data-headline.ts";
import type { AnalysisReport, Risk } from "#src/core/results/analysis-report.ts";
import { formatMultiple } from "#src/core/util/format.ts";
import { FindingDiffList, hasFindingChanges } from "#src/editor/shared/finding-diff-list.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { buildAnalysisHeadline } from "../overview/headline.ts";
import { SectionBlock } from "../section-block.tsx";
import { TabFrame } from "../tab-frame.tsx";
import styles from "../tabs.module.css";
import { FindingItem } from "./finding-item.tsx";
import findings from "./findings.module.css";
import { OutageBars } from "./outage-bars.tsx";
import { useStableRisks } from "./use-stable-risks.ts";

const maxPerGroup = 3;

/** Lists the risks that the last edit or what-if added or resolved. Renders nothing if there are none. */
function RecentRiskChanges() {
  const change = useSession((state) => state.lastChange);
  const diff = useMemo(() => change && diffFindings(change.before, change.after, catalog), [change]);
  if (change === null || diff === null || !hasFindingChanges(diff)) return null;
  const isWhatIf = change.before.whatIfEffects !== change.after.whatIfEffects && change.after.whatIfEffects.length > 0;
  return (
    <SectionBlock title={isWhatIf ? "Effect of this what-if" : "Effect of the last change"} to={[]}>
      <FindingDiffList diff={diff} maxPerGroup={maxPerGroup} />
    </SectionBlock>
  );
}

export function FailuresOverview() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  if (report === null || report.journeys.length === 0) {
    return (
      <TabFrame
        title={buildAnalysisHeadline(design, report).title}
        detail={<p>Add traffic to see risks and failure impact.</p>}
      >
        null
      </TabFrame>
    );
  }
  return <Results design={design} report={report} />;
}

function Results({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const pending = useSession((state) => state.pendingRiskChecks);
  const stableRisks = useStableRisks(report.risks, pending);
  const topRisks = topFindings(stableRisks);
  const { proven: confirmed, waiting: potential, slight: minor, aboutFile: designGaps } = findingsByTier(stableRisks);
  const rest = [...confirmed, ...potential, ...minor, ...designGaps].slice(topRisks.length);
  const [worst] = topRisks;
  return (
    <TabFrame
      title={worst?.title ?? "No significant risks"}
      detail={
        <p>
          {worst?.impact ??
            `Analyzed at ${formatMultiple(report.load)} peak load. Increase the load to find weak points.`}
        </p>
      }
      isWarning={worst?.severity === "critical" && !worst.waitsForReview}
    >
      <TopRisks topRisks={topRisks} hiddenCount={confirmed.length + potential.length - topRisks.length} />
      <FailureDetails design={design} report={report} rest={rest} />
    </TabFrame>
  );
}

function TopRisks({ topRisks, hiddenCount }: { readonly topRisks: readonly Risk[]; readonly hiddenCount: number }) {
  const confirmed = topRisks.filter(({ waitsForReview }) => !waitsForReview);
  const potential = topRisks.slice(confirmed.length);
  return (
    <>
      {confirmed.length === 0 && potential.length > 0 ? null : (
        <SectionBlock title="Top risks and error budget use" to="risks">
          {confirmed.length === 0 ? <p className={styles["quiet"]}>No confirmed risks at this load.</p> : null}
          <RiskList risks={confirmed} headlineRisk={topRisks[0]} />
        </SectionBlock>
      )}
      {potential.length === 0 ? null : (
        <SectionBlock title={potentialRisksTitle} to={confirmed.length === 0 ? "other-risks" : []}>
          <RiskList risks={potential} headlineRisk={topRisks[0]} />
        </SectionBlock>
      )}
      {hiddenCount === 0 ? null : <p className={styles["quiet"]}>{hiddenCount} more under Other risks.</p>}
    </>
  );
}

/** `headlineRisk` is the risk that the page's headline already describes. */
function RiskList({
  risks,
  headlineRisk,
}: {
  readonly risks: readonly Risk[];
  readonly headlineRisk?: Risk | undefined;
}) {
  return (
    <ul className={findings["lines"]}>
      {risks.map((risk) => (
        <li key={findingKey(risk)}>
          <FindingItem risk={risk} isInHeadline={risk === headlineRisk} />
        </li>
      ))}
    </ul>
  );
}

interface FailureDetailsProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly rest: readonly Risk[];
}

function FailureDetails({ design, report, rest }: FailureDetailsProps) {
  const { summary: dataSummary, details: dataDetails } = dataHeadline(design, report.data);
  return (
    <>
      <RecentRiskChanges />
      <SectionBlock title="Downtime (min/year)" to={["blast-radius", "availability"]}>
        <OutageBars design={design} report={report} />
      </SectionBlock>
      <SectionBlock title="Data durability" to="durability">
        <p className={styles["quiet"]}>
          {report.data.stores.length === 0
            ? "The design has no data stores."
            : [dataSummary, dataDetails[0]].filter(Boolean).join(". ")}
        </p>
      </SectionBlock>
      {rest.length === 0 ? null : (
        <details className={findings["review"]}>
          <summary>
            <ChevronRight size={14} aria-hidden="true" />
            <b>Other risks</b> {rest.length} <span>minor risks and missing settings</span>
          </summary>
          <RiskList risks={rest} />
        </details>
      )}
    </>
  );
}
