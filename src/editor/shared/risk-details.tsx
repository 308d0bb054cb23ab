import { MessageCircleQuestionMark, MousePointer2 } from "lucide-react";
import { Fragment } from "react";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { formatEvidenceLabel, formatEvidenceValue } from "#src/core/risks/format-evidence.ts";
import { formatBudgetUse } from "#src/core/risks/format-findings.ts";
import { failureOf } from "#src/core/risks/risk-failure.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { GuideLinks } from "./guide-links.tsx";
import styles from "./risk-card.module.css";
import { RiskDisclosure } from "./risk-disclosure.tsx";

/** A risk's evidence, runbook advice, and source. They start collapsed. */
export function RiskDetails({ risk }: { readonly risk: Risk }) {
  return (
    <RiskDisclosure title="Evidence and response">
      <Content risk={risk} />
    </RiskDisclosure>
  );
}

function Content({ risk }: { readonly risk: Risk }) {
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const node = design.nodes.get(risk.nodes[0] ?? "");
  const paragraphs: readonly (readonly [label: string, text: string])[] = [
    ["Impact", `${failureOf(risk) === null ? "" : `${risk.impact} `}${formatBudgetUse(risk, design)}.`],
    ["Detection", risk.detection],
    ["Response", risk.response],
    ["Prevention", risk.fix === null ? "" : risk.prevention],
    ["Source", risk.source],
  ];
  return (
    <div className={styles["details"]}>
      <dl className={styles["evidence"]}>
        {Object.entries(risk.evidence).map(([name, value]) => (
          <Fragment key={name}>
            <dt>{formatEvidenceLabel(name)}</dt>
            <dd>{formatEvidenceValue(name, value)}</dd>
          </Fragment>
        ))}
      </dl>
      {paragraphs.map(([label, text]) =>
        text === "" ? null : (
          <p key={label} className={styles["note"]}>
            <b>{label}.</b> {isolateRtl(text)}
          </p>
        ),
      )}
      {node === undefined ? null : (
        <>
          <div className={styles["actions"]}>
            <Button size="small" icon={<MousePointer2 />} onClick={() => session.select(risk.nodes, risk.edges)}>
              Select on canvas
            </Button>
            {failureOf(risk)?.type === "down" ? (
              <Button
                size="small"
                icon={<MessageCircleQuestionMark />}
                onClick={() => showDrill(session, { page: "answers", node: node.id, extent: null })}
              >
                Start failure drill
              </Button>
            ) : null}
          </div>
          <GuideLinks pick={({ pagesAbout }) => pagesAbout(node.kind).slice(0, 3)} />
        </>
      )}
    </div>
  );
}
