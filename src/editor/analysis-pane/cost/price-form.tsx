import { priceOf } from "#src/core/compile/results/cost/cost-items.ts";
import type { Price } from "#src/core/component-api/prices/price.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { resourceInSentence, resources } from "#src/core/component-api/prices/resources.ts";
import { setPrices } from "#src/core/design/commands/design-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultPriceList, type PricedResource, priceListNames } from "#src/core/design/prices.ts";
import { describeCostBasis } from "#src/core/metrics/cost-text.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatMoney, formatNumber } from "#src/core/util/format.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { InlineField } from "../inline-field.tsx";
import { PaneDetails, PaneNote } from "../pane-text.tsx";
import styles from "./cost.module.css";

/** Selects the price list and overrides any price that the design uses. */
export function PriceForm({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const used = unique(report.cost.lines.flatMap(({ resource }) => resource ?? []));
  return (
    <>
      <div className={styles["priceList"]}>
        <span aria-hidden="true">Price list</span>
        <InlineField scope="prices">
          <SelectField
            label="Price list"
            hideLabel
            value={design.prices?.list ?? defaultPriceList}
            options={priceListNames.map((name) => ({ value: name, label: priceLists[name].title }))}
            disabled={isReadOnly}
            onChange={(list) => run("Change price list", setPrices, { prices: { ...design.prices, list } })}
          />
        </InlineField>
      </div>
      <PaneNote>First-tier list prices for one region. Neutral is the median of the three providers.</PaneNote>
      <ul className={styles["prices"]} aria-label="Unit prices">
        {used.map((resource) => (
          <PriceRow key={resource} design={design} resource={resource} />
        ))}
      </ul>
      <PaneNote>{describeCostBasis(report)}</PaneNote>
      <PaneDetails summary="Sources">
        {used.map((resource) => (
          <PaneNote key={resource}>
            <b>{resources[resource].title}.</b> {formatSource(listPriceOf(design, resource))}
          </PaneNote>
        ))}
      </PaneDetails>
    </>
  );
}

function listPriceOf({ prices }: Design, resource: PricedResource): Price {
  return priceOf({ list: prices?.list ?? defaultPriceList }, resource);
}

const confidencePrefixes = {
  published: "",
  median: "",
  estimate: "Estimate. ",
  none: "No price available. ",
} as const;

function formatSource({ confidence, source, region, date }: Price): string {
  return `${confidencePrefixes[confidence]}${source} ${region === "any" ? "" : `${region}, `}${date}.`;
}

function PriceRow({ design, resource }: { readonly design: Design; readonly resource: PricedResource }) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { title, unit } = resources[resource];
  const customPrices = design.prices?.own ?? {};
  const listed = listPriceOf(design, resource);

  function set(price: number | null): void {
    const { [resource]: _, ...others } = customPrices;
    run(
      `Set the price of ${resourceInSentence(resource)}`,
      setPrices,
      { prices: { ...design.prices, own: price === null ? others : { ...others, [resource]: price } } },
      `price ${resource}`,
    );
  }

  const listPrice = listed.value === null ? "unknown" : formatNumber(listed.value);
  return (
    <li>
      <span className={styles["name"]}>
        {title}{" "}
        <small>
          per {unit}
          {customPrices[resource] === undefined ? null : `. List price: ${formatMoney(listed.value)}`}
        </small>
      </span>
      <InlineField scope="prices" isMoney isAssumed={listed.value !== null}>
        <CompactNumberField
          label={`${title}, $ per ${unit}`}
          measure="money"
          value={customPrices[resource] ?? null}
          min={0}
          placeholder={listPrice}
          {...(listed.value !== null && { stepFrom: listed.value })}
          disabled={isReadOnly}
          onCommit={set}
          onClear={() => set(null)}
        />
      </InlineField>
    </li>
  );
}
