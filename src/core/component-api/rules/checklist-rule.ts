import type { FailureRule, Finding, RuleContext } from "./failure-rule.ts";
import { nodeFix } from "./rule-helpers.ts";

/** A risk that follows from the user's answer to one question, such as whether an API version is pinned. */
interface ChecklistRow<KindSettings> extends Omit<FailureRule<KindSettings>, "check"> {
  /** The question. While its value is "not-stated", the risk is listed as not checked. */
  readonly setting: keyof KindSettings & string;
  readonly safe: readonly KindSettings[keyof KindSettings][];
  /** The title of a fix that sets the first safe value. */
  readonly fix?: string;
  /** Returns null if the question doesn't apply to this component. */
  readonly describe: (context: RuleContext<KindSettings>) => Finding | null;
}

export function checklistRule<KindSettings>({
  setting,
  safe,
  fix,
  describe,
  ...rule
}: ChecklistRow<KindSettings>): FailureRule<KindSettings> {
  const check: FailureRule<KindSettings>["check"] = (context) => {
    const value = context.settings[setting];
    const found = safe.includes(value) ? null : describe(context);
    if (found === null) return null;
    if (value === "not-stated") return { needs: [setting] };
    return fix === undefined ? found : { ...found, fix: nodeFix(fix, context.node, { [setting]: String(safe[0]) }) };
  };
  return { ...rule, check };
}
