import { priceOf } from "#src/analysis/compile/results/cost/cost-items.ts";
import { describeCostBasis, vendorPricesTitle } from "#src/analysis/metrics/cost-text.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { resourceInSentence, resources } from "#src/core/component-api/prices/resources.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { setPrices } from "#src/core/design/commands/design-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { maxDiscount, type PricedResource, priceListNames } from "#src/core/design/prices.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatMoney, formatNumber } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { ReportViewProps } from "#src/editor/analysis-pane/journey-choice.tsx";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { priceSourceTable } from "#src/io/report/tables/cost-tables.ts";
import { InlineField } from "../inline-field.tsx";
import { PaneDetails, PaneNote } from "../pane-text.tsx";
import styles from "./cost.module.css";

const listOptions = [
  { value: "vendor" as const, label: vendorPricesTitle },
  ...priceListNames.map((name) => ({ value: name, label: priceLists[name].title })),
];

/** Selects the price list and overrides any price that the design uses. */
export function PriceForm({ design, report }: ReportViewProps) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { lines } = report.cost;
  const { prices = {} } = design;
  const setDiscount = (discount: number): string | null =>
    run(
      "Set the commitment discount",
      setPrices,
      { prices: discount === 0 ? omit(prices, "discount") : { ...prices, discount } },
      "discount",
    );
  const used = unique(lines.flatMap(({ resource }) => resource ?? []));
  return (
    <>
      <div className={styles["priceList"]}>
        <span aria-hidden="true">Price list</span>
        <InlineField scope="prices">
          <SelectField
            label="Price list"
            hideLabel
            value={prices.list ?? "vendor"}
            options={listOptions}
            disabled={isReadOnly}
            onChange={(list) =>
              run("Change price list", setPrices, {
                prices: list === "vendor" ? omit(prices, "list") : { ...prices, list },
              })
            }
          />
        </InlineField>
      </div>
      <PaneNote>
        First-tier list prices for one region. A component without a vendor uses the neutral list, the median of the
        three providers.
      </PaneNote>
      <div className={styles["budget"]}>
        <span className={styles["name"]}>
          Commitment discount <small>on machines, databases, and caches</small>
        </span>
        <InlineField scope="prices">
          <CompactNumberField
            label="Commitment discount"
            unit="%"
            min={0}
            max={100 * maxDiscount}
            step={5}
            value={prices.discount === undefined ? null : roundToDigits(100 * prices.discount, 12)}
            placeholder="none"
            disabled={isReadOnly}
            onCommit={(percent) => setDiscount(roundToDigits(percent / 100, 12))}
            onClear={() => setDiscount(0)}
          />
        </InlineField>
      </div>
      <ul className={styles["prices"]} aria-label="Unit prices">
        {used.map((resource) => (
          <PriceRow
            key={resource}
            design={design}
            resource={resource}
            lines={lines.filter((line) => line.resource === resource)}
          />
        ))}
      </ul>
      <PaneNote>{describeCostBasis(report)}</PaneNote>
      <PaneDetails summary="Sources">
        <BlockView blocks={priceSourceTable({ design, report })} />
      </PaneDetails>
    </>
  );
}

interface PriceRowProps {
  readonly design: Design;
  readonly resource: PricedResource;
  readonly lines: readonly CostLine[];
}

function PriceRow({ design, resource, lines }: PriceRowProps) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { title, unit } = resources[resource];
  const customPrices = design.prices?.own ?? {};
  const listed = priceOf({ ...design.prices, own: {} }, resource, lines[0]?.vendor);
  const varies = lines.some(({ vendor, priceSource }) => priceSource !== undefined || vendor !== lines[0]?.vendor);

  function set(price: number | null): void {
    const { [resource]: _, ...others } = customPrices;
    run(
      `Set the price of ${resourceInSentence(resource)}`,
      setPrices,
      { prices: { ...design.prices, own: price === null ? others : { ...others, [resource]: price } } },
      `price ${resource}`,
    );
  }

  const listPrice = varies ? "varies" : listed.value === null ? "unknown" : formatNumber(listed.value);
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
