import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { storageOf } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { storageRules } from "#src/core/component-api/rules/storage/storage-rules.ts";
import { applyThroughputLimit, effectiveIops, storageSpecOf } from "#src/core/component-api/storage-settings.ts";
import { parallelReliability, serveAndReplicate } from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import { formatCount } from "#src/core/util/format.ts";
import { settings } from "./settings.ts";

export default defineKind({
  id: "block-storage",
  title: "Block storage",
  category: "data",
  role: "store",
  tags: ["files"],
  callLabels: ["read", "write"],
  summary: "A disk volume with IOPS and throughput limits.",
  keywords: [
    "disk",
    "volume",
    "gp3",
    "io2",
    "iops",
    "ssd",
    "nvme",
    "persistent disk",
    "managed disk",
    "san",
    "iscsi",
    "ceph rbd",
  ],
  settings,
  cost: (_config, { storedBytes }) => ({
    uses: [storageOf("block-storage", storedBytes)],
    explanation: "A volume is billed by size.",
  }),
  serving: applyThroughputLimit,
  visit: serveAndReplicate,
  data: (config) => storageSpecOf(config, 1, null),
  reliability: (config) => ({
    ...parallelReliability(config, "Amazon EBS volumes have an annual failure rate of 0.1% to 0.2%."),
    // Data is striped across the volumes, so all of them must be up.
    unitsNeeded: config.instances,
  }),
  rules: storageRules,
  caption: (config) => joinClauses(formatUnits(config.instances, "disk"), `${formatCount(effectiveIops(config))} IOPS`),
  // biome-ignore format: a table
  presets: [
    preset("amazon-ebs-gp3", "Amazon EBS gp3", { throughputBytesPerSecond: 131_072_000 },
      published("Amazon EBS gp3 has a baseline of 3,000 IOPS and 125 MiB/s.", "vendor", "2026-12")),
    preset("amazon-ebs-gp3-16000-iops-and-1000-mib-s", "Amazon EBS gp3, 16,000 IOPS and 1,000 MiB/s",
      { concurrency: 16, capacityPerSecond: 16_000, throughputBytesPerSecond: 1_048_576_000 },
      published("Amazon EBS gp3 with extra provisioned performance. The maximum was 16,000 IOPS and 1,000 MiB/s until September 2025, and is now 80,000 IOPS and 2,000 MiB/s (unverified).", "vendor", "2026-12")),
    preset("amazon-ebs-io2-block-express", "Amazon EBS io2 Block Express, 64,000 IOPS",
      { concurrency: 32, capacityPerSecond: 64_000, latencyMs: 0.5, throughputBytesPerSecond: 4_194_304_000,
        mtbfHours: 876_000_000, commonCauseShare: 0.08 },
      published("Amazon EBS io2 supports up to 256,000 IOPS, and this preset uses 64,000. The annual failure rate is 0.001%.", "vendor", "2026-12")),
    preset("azure-premium-ssd-p30", "Azure Premium SSD P30",
      { concurrency: 10, capacityPerSecond: 5000, latencyMs: 2, throughputBytesPerSecond: 200_000_000 },
      published("Azure Premium SSD P30: 5,000 IOPS and 200 MB/s. The 2 ms latency is an estimate.", "vendor", "2026-12")),
    preset("google-persistent-disk", "Google persistent disk, balanced, 500 GB",
      { concurrency: 6, capacityPerSecond: 6000, throughputBytesPerSecond: 280_000_000 },
      estimate("6,000 IOPS and 280 MB/s: a baseline of 3,000 IOPS and 140 MB/s, plus 6 IOPS and 0.28 MB/s per GB (unverified).")),
    preset("nvme-drive", "NVMe drive, local",
      { concurrency: 32, capacityPerSecond: 300_000, latencyMs: 0.11, throughputBytesPerSecond: 3_000_000_000,
        mtbfHours: 876_000, commonCauseShare: 0.08 },
      estimate("300,000 IOPS and 3 GB/s. Data sheets for server drives claim two to five times as much.")),
    preset("hard-disk", "Hard disk, 7,200 rpm",
      { concurrency: 1, capacityPerSecond: 100, latencyMs: 10, throughputBytesPerSecond: 200_000_000,
        mtbfHours: 648_889, commonCauseShare: 0.08 },
      estimate("100 IOPS: a seek plus half a rotation takes 10 ms. The annual failure rate is 1.35%.")),
  ],
});
