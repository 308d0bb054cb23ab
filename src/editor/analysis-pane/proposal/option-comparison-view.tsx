import type { ComponentProps, ReactNode } from "react";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { ComparisonTable } from "#src/editor/shared/comparison/comparison-table.tsx";
import { OptionDetails } from "#src/editor/shared/comparison/option-details.tsx";

interface OptionComparisonViewProps extends Pick<ComponentProps<typeof OptionDetails>, "onShowChange"> {
  readonly comparison: OptionComparison;
  /** The open proposal, whose values have explanations. Defaults to the first option, without them. */
  readonly openId?: string;
}

/** Shows a comparison's table, and one option's changes and risks. */
export function OptionComparisonView({ comparison, openId, onShowChange }: OptionComparisonViewProps): ReactNode {
  const option = comparison.options.find(({ id }) => id === (openId ?? id));
  if (option === undefined) return null;
  return (
    <>
      <ComparisonTable comparison={comparison} option={option} {...(openId !== undefined && { explains: "option" })} />
      <OptionDetails key={option.id} option={option} onShowChange={onShowChange} />
    </>
  );
}
