import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { componentGuesses } from "#src/analysis/assumptions/component-guesses.ts";
import { sketchFrom } from "../../support/sketches.ts";

function webServerOf(text: string) {
  const design = sketchFrom(`users 100/s -> ${text}`);
  const node = [...design.nodes.values()].find(({ kind }) => kind === "web-server");
  if (node === undefined) throw new Error("The sketch has no web server");
  return { design, node };
}

it.each([
  ["web server -> postgres", 2000],
  ["web server -> pgbouncer -> postgres", 2000],
  ["web server -> api -> postgres", 80_000],
  ["web server -> s3", 80_000],
  ["tomcat -> postgres", 2000],
  ["php-fpm -> postgres", 100],
])("gives the web server in %s a capacity of %d req/s", (text, capacity) => {
  const { node } = webServerOf(text);
  expect(catalog.get(node.kind)?.serving(node.settings)?.capacityPerSecond).toBe(capacity);
});

it("offers static files as the alternative to dynamic pages", () => {
  const { design, node } = webServerOf("web server -> postgres");
  expect(componentGuesses(design, node)).toMatchObject([
    { label: "dynamic pages", alternatives: [{ label: "static files", values: { productId: "" } }] },
  ]);
  expect(catalog.get(node.kind)?.serving({ ...node.settings, productId: "" })?.capacityPerSecond).toBe(80_000);
});
