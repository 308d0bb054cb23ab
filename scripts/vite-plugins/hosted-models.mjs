import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../lib/processes.mjs";

const packageName = "@pydantic/genai-prices";
const tablePath = "src/core/component-api/models/hosted-models.json";
const readText = (/** @type {string} */ path) => readFileSync(join(root, path), "utf8");

/**
 * Returns the price for a prompt that's just longer than `tokens`.
 * @param {number | import("@pydantic/genai-prices").TieredPrices} price
 * @param {number} tokens
 */
function priceAbove(price, tokens) {
  if (typeof price === "number") return price;
  return price.tiers.findLast(({ start }) => start <= tokens)?.price ?? price.base;
}

/**
 * Returns the exports of `hosted-model-table.ts`.
 * @param {{ version: string, released: string, speedClasses: { models: Record<string, string> }[] }} table Each model
 * maps a title to "PROVIDER/MODEL" in the package.
 */
export async function priceModels({ version, released, speedClasses }) {
  if (JSON.parse(readText(`node_modules/${packageName}/package.json`)).version !== version)
    throw new Error(`The installed ${packageName} isn't ${version}. Update "version" and "released" in ${tablePath}.`);
  const { findProvider } = await import("@pydantic/genai-prices");
  const hostedModels = speedClasses.flatMap(({ models, ...speed }) =>
    Object.entries(models).map(([title, reference]) => {
      const [providerId = "", id] = reference.split(/\/(.*)/);
      const listed = findProvider({ providerId })?.models.find((model) => model.id === id)?.prices;
      // The last entry is the latest announced price, at peak hours. Taking it keeps the build independent of the clock.
      const prices = Array.isArray(listed) ? listed.at(-1)?.prices : listed;
      const input = prices?.["input_mtok"];
      const output = prices?.["output_mtok"] ?? 0;
      if (input === undefined)
        throw new Error(`${packageName} has no price for ${title} (${reference}). Correct its ID in ${tablePath}.`);
      const pricesAbove = (/** @type {number} */ tokens) => ({
        inputTokenPrice: priceAbove(input, tokens),
        outputTokenPrice: priceAbove(output, tokens),
      });
      const starts = [input, output].flatMap((price) => (typeof price === "object" ? price.tiers : []));
      const tiers = [...new Set(starts.map(({ start }) => start))]
        .sort((a, b) => a - b)
        .map((aboveTokens) => ({ aboveTokens, ...pricesAbove(aboveTokens) }));
      return { title, ...pricesAbove(0), ...(tiers.length > 0 && { tiers }), ...speed };
    }),
  );
  return { hostedModels, modelPriceRelease: { name: `${packageName} ${version}`, date: released } };
}

/**
 * Replaces `hosted-model-table.ts` with the listed models and their prices, in the app, the CLI, and the tests.
 * @returns {import("vite").Plugin}
 */
export function hostedModels() {
  return {
    name: "plimsoll-hosted-models",
    enforce: "pre",
    load: {
      filter: { id: /\/models\/hosted-model-table\.ts(?:\?|$)/ },
      async handler() {
        const table = await priceModels(JSON.parse(readText(tablePath)));
        return { code: `export const { hostedModels, modelPriceRelease } = ${JSON.stringify(table)};`, map: null };
      },
    },
  };
}
