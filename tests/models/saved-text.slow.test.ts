import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { modelOf } from "#tests/support/io/text-syntax.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";

function open(text: string): Design {
  const read = openFile("-", new TextEncoder().encode(text), kindDirectory);
  if (!read.ok) throw new Error(read.problem[0]?.message);
  return read.value;
}

test.each(realisticDesigns)("a text export of $id keeps its values and guesses", ({ open: original }) => {
  expect(modelOf(open(writeTextSyntax(original())))).toEqual(modelOf(original()));
});

test.each([
  ["Customers 300/s -> Bank API x3", "Bank API", "service"],
  ["api 5/s -> Payment gateway x4 -> db", "Payment gateway", "service"],
  ["api 5/s -> Bank API", "Bank API", "external-api"],
  ["api 5/s -> Stripe API x2", "Stripe API", "payment-provider"],
  ["api 5/s -> External API x2", "External API", "external-api"],
  ["api 5/s -> Master 1 x1 -> etcd", "Master 1", "service"],
  ["api 5/s -> Leader -> worker 1, worker 2", "Leader", "service"],
  ["api 5/s -> Master -> etcd, replica", "Master", "relational-database"],
  ["api 5/s -> MySQL master -> zookeeper", "MySQL master", "relational-database"],
  ["api 5/s -> Primary -> CDC worker", "Primary", "relational-database"],
  ["Owners of tasks writes 12/s -> Task API x2", "Owners of tasks", "client"],
  ["Teams with pipelines 3/s -> api", "Teams with pipelines", "client"],
  ["Queue of tasks 12/s -> worker", "Queue of tasks", "queue"],
  ["Sign in service 12/s -> db", "Sign in service", "service"],
  ["Point of sale API 12/s -> db", "Point of sale API", "service"],
])("in %j, %s is guessed to be a %s", (text, name, kind) => {
  expect([...open(text).nodes.values()].find((node) => node.name === name)?.kind).toBe(kind);
});
