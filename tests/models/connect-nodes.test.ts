import { describe, expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { connectNodes } from "#src/core/design/commands/edge-commands.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

function connect(source: object, target: object, edge: object = {}) {
  const nodes = [
    { id: "db", kind: "relational-database", ...source },
    { id: "replica", kind: "read-replica", ...target },
  ];
  const design = readDesignFile(JSON.stringify({ format: "plimsoll", version: 1, nodes }), kindDirectory);
  if (!design.ok) throw new Error(JSON.stringify(design.problem));
  const connected = connectNodes(design.value, {
    edge: { id: "edge", source: "db", target: "replica", ...edge },
    kinds: kindDirectory,
  });
  if (!connected.ok) throw new Error(JSON.stringify(connected.problem));
  expect(connected.value.edges.has("edge")).toBe(true);
  return [...connected.value.nodes.values()].map(({ settings }) => settings);
}

describe("connecting a replica", () => {
  it.each(["relational-database", "document-store", "shard", "key-value-store"])(
    "sends the reads of a %s to it",
    (kind) => {
      expect(connect({ kind }, { name: "Reporting" })).toEqual([{ readFrom: "replicas" }, undefined]);
    },
  );

  it.each(["Standby", "hot standby 2", "EU stand-by", "Failover DB"])("marks %s as failover only", (name) => {
    expect(connect({}, { name })).toEqual([undefined, { failoverOnly: true }]);
  });

  it("doesn't overwrite a value that the user set", () => {
    expect(connect({ settings: { readFrom: "both" } }, {})).toEqual([{ readFrom: "both" }, undefined]);
    const reads = { name: "Standby", settings: { failoverOnly: false } };
    expect(connect({}, reads)).toEqual([{ readFrom: "replicas" }, { failoverOnly: false }]);
  });

  it("changes nothing if the connection doesn't replicate", () => {
    expect(connect({ kind: "service" }, {})).toEqual([undefined, undefined]);
    expect(connect({}, {}, { drawnOnly: true })).toEqual([undefined, undefined]);
    expect(connect({}, { kind: "cache" })).toEqual([undefined, undefined]);
  });
});
