import type { ReactNode } from "react";
import { type Area, areaTitles, formatTally } from "#src/features/interview/model/rubric/areas.ts";
import { isDeepDive, isOptional, type ReviewItem } from "#src/features/interview/model/rubric/review-item.ts";
import type { InterviewSummary } from "#src/features/interview/model/rubric/summarize-interview.ts";
import { CheckList } from "../condition-results.tsx";
import { CorrectionButton } from "../design-step/correction-button.tsx";
import { RateAnswer, RateItem } from "../scoring/rate-answer.tsx";
import { ItemDetails } from "./item-details.tsx";
import styles from "./review-page.module.css";

interface EvidenceProps {
  readonly summary: InterviewSummary;
  /** In the replay, an item has its time and can be shown on the canvas. */
  readonly isReplay?: boolean;
  readonly onShow: (item: ReviewItem) => void;
}

function describeAside(item: ReviewItem, { uncredited }: Area): string {
  if (uncredited.includes(item)) return item.isSkipped ? "Skipped, no credit" : "No credit";
  if (isDeepDive(item)) return item.isSkipped ? "Not asked" : "Show answers";
  if (item.isUnhandled !== undefined && item.isMet === false && !item.isForfeited)
    return item.isUnhandled ? "Not fixed" : "Prediction missed";
  return isOptional(item) ? "Optional" : "";
}

export function Evidence({ summary, isReplay, onShow }: EvidenceProps): ReactNode {
  const toRow = (item: ReviewItem, area: Area): ReviewItem & { aside: string; isUncredited: boolean } => ({
    ...item,
    isUncredited: area.uncredited.includes(item),
    ...(isReplay ? { aside: item.when } : { supposed: [], aside: describeAside(item, area) }),
  });
  const areas = summary.areas.filter(({ items }) => items.length > 0);
  return areas.map((area) => (
    <details
      key={area.id}
      className={styles["evidence"]}
      aria-label={areaTitles[area.id]}
      open={area.id === "follow-ups"}
    >
      <summary>
        {areaTitles[area.id]} <small>{formatTally(area)}</small>
      </summary>
      <CheckList rows={area.items.map((item) => toRow(item, area))} onShow={onShow}>
        {(item) => (
          <>
            <ItemDetails {...item} />
            {item.kind === "condition" && <CorrectionButton roles={summary.roles} check={item} />}
            {item.asked && <RateAnswer question={item.asked} />}
            {item.kind === "number" && <RateItem id={item.id} title={item.title} />}
          </>
        )}
      </CheckList>
    </details>
  ));
}
