import { Info } from "lucide-react";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import type { SettingField, SettingSource } from "#src/core/design/setting-builders.ts";
import { inSentence } from "#src/core/util/format.ts";
import { formatDefaultValue } from "#src/editor/shared/amount-units.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import styles from "./inspector.module.css";

const confidenceLabels: Readonly<Record<SettingSource["confidence"], string>> = {
  vendor: "vendor data",
  secondary: "secondary source",
  estimate: "estimate",
  definition: "by definition",
};

export function ConfidenceBadge({ source: { confidence } }: { readonly source: SettingSource }) {
  return <Badge tone={confidence === "estimate" ? "near" : "neutral"}>{confidenceLabels[confidence]}</Badge>;
}

/** A popover that explains a setting and cites the source of its default. */
export function SourceNote({ field }: { readonly field: SettingField }) {
  const { title, help, source } = field;
  const defaultText = formatDefaultValue(field);
  const range = formatAllowedRange(field);
  return (
    <Popover
      label={title}
      side="left"
      trigger={<IconButton label={`About ${inSentence(title)}`} size="small" icon={<Info size={13} />} />}
    >
      <div className={styles["about"]}>
        <h2>{title}</h2>
        <p>{help}</p>
        {range === null ? null : <p className={styles["quiet"]}>{range}</p>}
        <p>
          {defaultText === null ? null : <b>Default: {defaultText} </b>}
          <ConfidenceBadge source={source} />
        </p>
        <p className={styles["quiet"]}>
          {source.text}
          {source.date === undefined ? null : ` (${source.date})`}
        </p>
      </div>
    </Popover>
  );
}

function formatAllowedRange({ minimum, maximum, unit }: SettingField): string | null {
  if (minimum === undefined && maximum === undefined) return null;
  if (maximum === undefined) return `At least ${formatSetting(minimum, unit)}.`;
  if (minimum === undefined) return `At most ${formatSetting(maximum, unit)}.`;
  return `From ${formatSetting(minimum, unit)} to ${formatSetting(maximum, unit)}.`;
}
