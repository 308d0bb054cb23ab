import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { nodeFailures } from "#src/analysis/compile/results/availability/failure-components.ts";

function kindOf(id: string) {
  const kind = catalog.get(id);
  if (kind === undefined) throw new Error(`Unknown component type ${id}.`);
  return kind;
}

const availabilityOf = (id: string, settings: object) => 1 - nodeFailures(kindOf(id), settings).metrics.unavailability;

describe("SLA", () => {
  test("applies to the whole service, regardless of instance count", () => {
    for (const instances of [1, 3, 50])
      expect(availabilityOf("service", { instances, promisedAvailability: 0.9995 })).toBeCloseTo(0.9995, 12);
  });

  test("is inferred from the MTBF and MTTR in a saved design", () => {
    expect(availabilityOf("relational-database", { standbys: 1, mtbfHours: 1999, mttrMinutes: 60 })).toBeCloseTo(
      0.9995,
      12,
    );
    expect(availabilityOf("stream", { instances: 3, mtbfHours: 999, mttrMinutes: 60 })).toBeCloseTo(0.999, 12);
  });

  test("applies to a managed load balancer but not a self-hosted one", () => {
    expect(kindOf("load-balancer").reliability({ billing: "managed", instances: 2 }).basis).toBe("service-level");
    expect(availabilityOf("load-balancer", { billing: "managed", instances: 2 })).toBeCloseTo(0.9999, 12);
    expect(kindOf("load-balancer").reliability({ instances: 2 }).basis).toBe("failures-and-repairs");
  });

  /** Vendor SLAs, as cited in each preset's source. */
  test.each([
    ["data-warehouse", "Amazon Redshift, 4 nodes, 10 GB per query", 0.999],
    ["data-warehouse", "Snowflake, medium warehouse, 10 GB per query", 0.999],
    ["data-warehouse", "Databricks SQL, 8 nodes, 20 GB per query", 0.9995],
    ["data-warehouse", "Azure Synapse, 4 nodes, 10 GB per query", 0.999],
    ["document-store", "Firestore", 0.9999],
    ["key-value-store", "DynamoDB, new on-demand table, reads", 0.9999],
    ["relational-database", "Google Cloud Spanner, 3 nodes", 0.9999],
    ["search-index", "Algolia", 0.9999],
    ["search-index", "Azure AI Search, 3 replicas", 0.999],
    ["wide-column-store", "Google Bigtable, 3 SSD nodes", 0.999],
    ["wide-column-store", "Amazon Keyspaces, LOCAL_QUORUM", 0.9999],
    ["nat-gateway", "AWS NAT gateway", 0.999],
  ])("%s: %s has an availability of %d", (id, title, sla) => {
    const preset = kindOf(id).presets.find((candidate) => candidate.title === title);
    expect(preset?.settings["promisedAvailability"]).toBe(sla);
    expect(availabilityOf(id, preset?.settings ?? {})).toBeCloseTo(sla, 12);
  });
});

describe("common-cause failures", () => {
  const selfHostedKinds = [...catalog.values()].filter(
    (kind) =>
      kind.form.some(({ name }) => name === "commonCauseShare") && kind.reliability({}).basis !== "service-level",
  );

  test.each(selfHostedKinds.map(({ id }) => id))(
    "two instances of %s are down for at least the common-cause fraction of one instance's downtime",
    (id) => {
      const { mtbfHours, mttrMinutes, commonCauseShare = 0 } = kindOf(id).reliability({});
      const singleUnavailability = mttrMinutes / (60 * mtbfHours + mttrMinutes);
      expect(commonCauseShare).toBeGreaterThan(0);
      expect(1 - availabilityOf(id, { instances: 2 })).toBeGreaterThanOrEqual(
        commonCauseShare * singleUnavailability * (1 - 1e-6),
      );
    },
  );

  test.each(["nginx", "HAProxy", "Traefik", "F5", "Kong"])(
    "%s uses failure and repair data instead of an SLA",
    (name) => {
      const bases = ["load-balancer", "api-gateway"]
        .map(kindOf)
        .flatMap((kind) =>
          kind.presets
            .filter(({ title }) => title.startsWith(name))
            .map(({ settings }) => kind.reliability(settings).basis),
        );
      expect(new Set(bases)).toEqual(new Set(["failures-and-repairs"]));
    },
  );

  test("limit the benefit of redundancy to the component type's common-cause fraction", () => {
    const singleUnavailability = 1 - availabilityOf("service", {});
    expect((1 - availabilityOf("service", { instances: 3 })) / singleUnavailability).toBeCloseTo(0.1, 3);
  });

  test("default to zero if only MTBF and MTTR are set, so that saved designs keep their results", () => {
    expect(kindOf("service").resolve({ mtbfHours: 99, mttrMinutes: 60 })["commonCauseShare"]).toBe(0);
    expect(1 - availabilityOf("service", { instances: 2, mtbfHours: 99, mttrMinutes: 60 })).toBeCloseTo(1e-4, 12);
    expect(
      1 - availabilityOf("service", { instances: 2, mtbfHours: 99, mttrMinutes: 60, commonCauseShare: 0.5 }),
    ).toBeGreaterThan(5e-3);
  });
});
