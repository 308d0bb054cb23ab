import { priceOf } from "#src/core/compile/results/resource-price.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { resourceInSentence, resources } from "#src/core/component-api/prices/resources.ts";
import { setPrices } from "#src/core/design/commands/set-prices.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultPriceList, type PricedResource, priceListNames } from "#src/core/design/prices.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatNumber } from "#src/core/util/format.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { SelectField } from "#src/editor/widgets/select-field.tsx";
import styles from "../pane.module.css";
import prices from "./price-form.module.css";

/** Selects the price list and overrides any price that the design uses. */
export function PriceForm({ design, report }: { readonly design: Design; readonly report: AnalysisReport }) {
  const { run } = useSessionCommands();
  const used = [...new Set(report.cost.lines.flatMap(({ resource }) => resource ?? []))];
  return (
    <section className={styles["section"]}>
      <h3>Prices</h3>
      <SelectField
        label="Price list"
        value={design.prices?.list ?? defaultPriceList}
        options={priceListNames.map((name) => ({ value: name, label: priceLists[name].title }))}
        hint="First-tier, on-demand list prices for one region. Neutral is the median of the three providers."
        onChange={(list) => run("Change price list", setPrices, { prices: { ...design.prices, list } })}
      />
      <details className={styles["details"]}>
        <summary>Prices and sources ({used.length})</summary>
        <ul className={prices["list"]}>
          {used.map((resource) => (
            <li key={resource}>
              <PriceField design={design} resource={resource} />
            </li>
          ))}
        </ul>
      </details>
    </section>
  );
}

const confidencePrefixes = {
  published: "",
  median: "",
  estimate: "Estimate. ",
  none: "No price available. ",
} as const;

function PriceField({ design, resource }: { readonly design: Design; readonly resource: PricedResource }) {
  const { run } = useSessionCommands();
  const { title, unit } = resources[resource];
  const customPrices = design.prices?.own ?? {};
  const listed = priceOf({ list: design.prices?.list ?? defaultPriceList }, resource);

  function set(price: number | null): void {
    const { [resource]: _, ...others } = customPrices;
    run(
      `Set the price of ${resourceInSentence(resource)}`,
      setPrices,
      { prices: { ...design.prices, own: price === null ? others : { ...others, [resource]: price } } },
      `price ${resource}`,
    );
  }

  return (
    <NumberField
      label={`${title}, $ per ${unit}`}
      measure="money"
      value={customPrices[resource] ?? null}
      min={0}
      placeholder={listed.value === null ? "unknown" : formatNumber(listed.value)}
      {...(listed.value === null ? {} : { stepFrom: listed.value })}
      hint={
        customPrices[resource] === undefined
          ? `${confidencePrefixes[listed.confidence]}${listed.source} ${listed.region === "any" ? "" : `${listed.region}, `}${listed.date}.`
          : `Custom price. List price: ${listed.value === null ? "none" : formatNumber(listed.value)}.`
      }
      onCommit={set}
      onClear={() => set(null)}
    />
  );
}
