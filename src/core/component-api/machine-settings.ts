import * as v from "valibot";
import { choice, costGroup, derivedQuantity, estimate, optionalQuantity } from "#src/core/design/setting-builders.ts";
import { deploymentSettings } from "./deployment/deployment-settings.ts";
import { type ServingDefaults, servingSettings } from "./serving-settings.ts";

/** Default vCPUs per instance: a number, or equal to the concurrency if that represents cores. */
type Cpus = number | "as-concurrency";

const cpuLimit = optionalQuantity({
  title: "CPU limit",
  unit: "count",
  minimum: 0.001,
  maximum: 1e6,
  help: "Maximum vCPUs per instance (0.2 equals 200m in Kubernetes). A limit below the instance's vCPUs lowers its cost and capacity. Requests run at full speed until the quota of a 100 ms period is used up, and then pause until the next period.",
  group: "Capacity",
  advanced: true,
});

export const processSettings = v.object({
  processes: optionalQuantity({
    title: "Single-core processes",
    unit: "count",
    minimum: 1,
    maximum: 1e6,
    help: "Processes per instance that share the concurrency that you set. Each uses at most one vCPU, as in Ruby or Python. It has no effect on a capacity that you set.",
    group: "Capacity",
    advanced: true,
  }),
});

/** For a component whose data growth isn't modeled. */
export const billedDiskBytes = optionalQuantity({
  title: "Disk per instance",
  unit: "bytes",
  minimum: 1,
  maximum: 1e18,
  help: "Provisioned disk of one instance. Affects only cost.",
  group: costGroup,
  advanced: true,
});

/** Returns the shared serving settings plus the product, hosting, and machine. */
export function machineSettings(cpus: Cpus, defaults: ServingDefaults) {
  const isConcurrency = cpus === "as-concurrency";
  return v.pipe(
    v.intersect([
      servingSettings(defaults),
      v.object({
        cpusPerInstance: derivedQuantity({
          title: "vCPUs per instance",
          unit: "count",
          typicalValue: isConcurrency ? defaults.concurrency : cpus,
          minimum: 0.01,
          maximum: 1e6,
          help: `Determines the price and the default capacity. Defaults to the vCPUs of the machine${isConcurrency ? ", or else to the concurrency" : ""}.`,
          source: estimate("The number of cores assumed for one instance's capacity."),
          group: costGroup,
          advanced: true,
        }),
        cpuLimit,
        ...deploymentSettings,
      }),
    ]),
    v.transform((settings) => ({
      ...settings,
      cpusPerInstance: settings.cpusPerInstance ?? (isConcurrency ? settings.concurrency : cpus),
    })),
  );
}

const billingTitles = {
  machines: "Self-hosted",
  managed: "Managed, billed hourly",
  requests: "Managed, billed by usage",
  data: "Managed, billed by data volume",
} as const;

type Billing = keyof typeof billingTitles;

/** Extends `machineSettings` with a billing model. The first option is the default. */
export function machineOrServiceSettings<const Model extends Billing>(
  cpus: Cpus,
  billingModels: readonly [Model, Model, ...Model[]],
  defaults: ServingDefaults,
) {
  return v.intersect([
    machineSettings(cpus, defaults),
    v.object({
      billing: choice<Model>({
        title: "Billing model",
        default: billingModels[0],
        choices: billingModels.map((value) => ({ value, title: billingTitles[value] })),
        help: "Selects the prices used for this component. Affects only cost.",
        group: costGroup,
        advanced: true,
      }),
    }),
  ]);
}
