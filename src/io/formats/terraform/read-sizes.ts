import { definedFields, descending, maxOf, sum, sumBy, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { PatternTable } from "#src/io/import/collections.ts";
import { matchRow } from "#src/io/import/collections.ts";
import type { ImportedSizes } from "#src/io/import/imported-graph.ts";
import { asNumber } from "#src/io/import/json-source.ts";
import { gibibyte, type LimitReader, mebibyte } from "./limit-reader.ts";
import { type Component, hasType, ofType, valuesOf } from "./resource.ts";
import { machineType, tiers } from "./resource-types.ts";

const classPaths = `instance_class db_cluster_instance_class node_type mixed_instances_policy.launch_template.override.instance_type
  instance_type machine_type instance_types InstanceTypes InstanceType vm_size settings.tier node_config.machine_type
  node_pool.node_config.machine_type default_node_pool.vm_size cluster_config.instance_type host_instance_type flavor_name
  broker_node_group_info.instance_type production_variants.instance_type server_type size sku sku.size sku.name sku_name`;
const countPaths = `desired_count desired_capacity scaling_config.desired_size target_size instances num_cache_nodes
  number_of_broker_nodes number_of_nodes cluster_config.instance_count node_count default_node_pool.node_count
  node_pool.node_count initial_node_count cluster.num_nodes cluster.autoscaling_config.max_nodes worker_count sku.capacity
  replica_count replication_factor number_of_workers manual_scaling.instances production_variants.initial_instance_count`;
/** The paths of the maximum have "max" in place of "min". */
const minPaths = `min_size MinSize min_capacity scaling_config.min_size autoscaling_policy.min_replicas min_workers
  autoscaling.min_node_count autoscaling.total_min_node_count default_node_pool.min_count min_count profile.capacity.minimum
  template.min_replicas automatic_scaling.min_total_instances automatic_scaling.standard_scheduler_settings.min_instances
  basic_scaling.min_instances`;
const maxPaths = minPaths.replace(/(m)in/gi, "$1ax");
const timeoutPaths = `timeout idle_timeout service_config.timeout_seconds template.spec.timeout_seconds template.timeout
  backend_http_settings.request_timeout`;
const diskPaths = `allocated_storage settings.disk_size max_size_gb disk_size_gb size storage.size_gb
  storage_size_in_gb storage_capacity file_shares.capacity_gb ebs_options.volume_size broker_node_group_info.ebs_volume_size
  broker_node_group_info.storage_info.ebs_storage_info.volume_size`;
const memoryPaths = `memory_size memory available_memory_mb service_config.available_memory instance_memory_in_mb
  instance_configuration.memory node_config.memory_size_mb template.containers.resources.limits.memory
  template.spec.containers.resources.limits.memory template.container.memory`;

const hostingTypes: PatternTable = [
  [/^aws_db_instance/, "rds"],
  [/^aws_rds_cluster/, "aurora"],
  [/^aws_docdb/, "documentdb"],
  [/^aws_neptune/, "neptune"],
  [/^aws_elasticache_(?!serverless)/, "elasticache"],
  [/^aws_memorydb/, "memorydb"],
  [/^aws_msk_cluster/, "msk"],
  [/^aws_mq/, "amazon-mq"],
  [/^aws_\w+search_domain/, "opensearch-service"],
  [/^aws_apprunner/, "app-runner"],
  [/^google_sql/, "cloud-sql"],
  [/^google_alloydb/, "alloydb"],
  [/^google_redis_instance/, "memorystore"],
  [/^azurerm_(?:ms)?sql/, "azure-sql"],
  [/^azurerm_(?:postgresql|mysql|mariadb)/, "azure-database"],
  [/^azurerm_redis_cache/, "azure-cache"],
  [/^azurerm_container_app/, "container-apps"],
];

type OptionalSizes = { readonly [Key in keyof ImportedSizes]?: ImportedSizes[Key] | undefined };

/** Returns the sizes that a component's resources state. */
export function readSizes(component: Component, read: LimitReader): ImportedSizes {
  const { type, tier, kind } = component;
  const isFunction = kind === "serverless-function";
  // Only an Application Load Balancer has an idle timeout, although the provider stores one for each type.
  const hasTimeout = (isFunction || tier < tiers.compute) && !read.text("load_balancer_type", /network|gateway/);
  const sizes: OptionalSizes = {
    zones: countGoogleZones(read),
    ...(!isFunction && kind !== "relational-database" && readCounts(component, read)),
    ...(!isFunction && tier >= tiers.compute && readMachine(component, read)),
    ...(isFunction && { memoryBytes: read.bytes(memoryPaths, mebibyte) }),
    ...(tier === tiers.data && readTopology(component, read)),
    timeoutMs: hasTimeout ? (readRouteTimeout(read) ?? read.ms(timeoutPaths)) : undefined,
    healthCheck: kind === "load-balancer" || tier === tiers.dns ? readHealthCheck(read) : undefined,
  };
  // Aurora's volume grows with its data.
  const hasDisk = tier === tiers.data && (type !== "aws_rds_cluster" || sizes.hosting === "rds");
  const storageBytes = hasDisk ? (read.number(diskPaths, gibibyte) ?? read.number("storage_mb", mebibyte)) : undefined;
  return definedFields({ ...sizes, storageBytes });
}

/** Returns the longest timeout of a router's routes. */
export function readRouteTimeout(read: LimitReader): number | undefined {
  const paths = "timeout_sec origin.custom_origin_config.origin_read_timeout response_timeout_seconds";
  const routes = read.each(/_(?:integration|backend_service|distribution|frontdoor_profile)$/);
  return maxOf(routes, (one) => one.number("timeout_milliseconds") ?? one.ms(paths) ?? 0, 0) || undefined;
}

const total = (numbers: readonly number[]): number | undefined => sum(numbers) || undefined;

/** A component has one class. If its members differ, it takes the likely writer's or the largest pool's, and says so. */
function readInstanceClass(read: LimitReader): string | undefined {
  // A class has a letter and a size, as in "db.t3.micro" or "P1v3". A path such as `sku` can also hold a plan's name.
  const parse = (text: string) => /^(?=[^,]*\d)[a-z][\w.-]{1,49}(?=,|$)/i.exec(text)?.[0];
  const members = read
    .each(/_instance$|_machine$|_node_(?:group|pool)$|_kubernetes_cluster$/)
    .toSorted(descending(rankMember));
  const classes = unique(members.flatMap((one) => one.all(classPaths, parse)));
  if (classes.length < 2) return read.find(classPaths, parse) ?? readServerlessClass(read);
  read.overridden.push({
    attribute: "size",
    reason: `Its members have different sizes, and ${classes[0]} applies to all`,
  });
  return classes[0];
}

/** An Aurora capacity unit has about 2 GiB of memory, so a db.r6g.xlarge (32 GiB) matches 16 of them. */
function readServerlessClass(read: LimitReader): string | undefined {
  const attribute = "serverlessv2_scaling_configuration.max_capacity";
  const units = read.number(attribute);
  if (units === undefined) return undefined;
  const multiple = [2, 4, 8, 12].find((each) => units <= 16 * each) ?? 16;
  const match = `db.r6g.${units <= 8 ? "" : units <= 16 ? "x" : `${multiple}x`}large`;
  read.overridden.push({ attribute, reason: `Modeled as a fixed ${match}, the smallest with enough memory` });
  return match;
}

/** Only a state records the writer. Otherwise, the failover priority suggests it, and a name breaks ties. */
function rankMember(one: LimitReader): number {
  if (one.text("writer instance_type", /^(?:true|PRIMARY)$/)) return 1e9;
  const label = one.resources.map(({ name, index }) => name + index).join();
  const hint = Number(/writ|primary/i.test(label)) - Number(/read|replica/i.test(label));
  return (one.number(`${countPaths} ${minPaths}`) ?? 0) - (one.number("promotion_tier") ?? 0) + hint / 3;
}

function readMachine({ type }: Component, read: LimitReader): OptionalSizes {
  const hosting = readHosting(type, read);
  const instanceClass =
    hosting === "azure-cache"
      ? /^\w+ [CP]\d$/.exec(`${read.text("sku_name")} ${read.text("family")}${read.text("capacity")}`)?.[0]
      : readInstanceClass(read);
  // DigitalOcean spells out its sizes, as in "s-2vcpu-4gb". App Service's Basic and Standard plans double at each step.
  const [, cpus, gibibytes] = /(\d+)vcpu-(\d+)gb/.exec(instanceClass ?? "")?.map(Number) ?? [];
  const planCpus = read
    .where(/service_plan$/)
    .find(classPaths, (text) => (/^[BS][123]$/.test(text) ? 2 ** (Number(text[1]) - 1) : undefined));
  const cpuUnits = (text: string) => Number.parseFloat(text) / (/vcpu/i.test(text) ? 1 : 1024) || undefined;
  const ofContainers = (key: string, unit: number) =>
    total(read.numbers(`container_definitions.${key}`).map((amount) => amount * unit));
  const reserved =
    read.find("cpu instance_configuration.cpu", cpuUnits) ??
    total(read.numbers("template.container.cpu container.cpu")) ??
    read.number("machine_config.cpu_count node_config.cpu_count resources.cpu vcores");
  return {
    hosting,
    instanceClass,
    // A managed service sells the reserved vCPUs as a size. On a shared machine, they're a limit.
    ...(type === "aws_ecs_service" && hosting === undefined
      ? { cpuLimit: reserved, cpuRequest: ofContainers("cpu", 1 / 1024) }
      : { cpus: reserved ?? cpus ?? planCpus }),
    memoryBytes:
      read.bytes(memoryPaths, mebibyte) ??
      read.bytes("memory_size_gb resources.memory_gb container.memory", gibibyte) ??
      ofContainers("memory", mebibyte) ??
      (gibibytes && gibibytes * gibibyte),
  };
}

function readHosting(type: string, read: LimitReader): string | undefined {
  if (
    read
      .text("launch_type capacity_provider_strategy.capacity_provider requires_compatibilities")
      ?.startsWith("FARGATE")
  )
    return read.text("runtime_platform.cpu_architecture") === "ARM64" ? "fargate-arm" : "fargate";
  if (read.text("storage_type") === "aurora-iopt1") return "aurora-io-optimized";
  if (read.text("db_cluster_instance_class")) return "rds";
  if (read.text("tier") === "STANDARD_HA") return "memorystore-standard";
  return matchRow(hostingTypes, type);
}

function readCounts({ type, tier, kind, copies }: Component, read: LimitReader): OptionalSizes {
  if (machineType.test(type)) return { instances: copies };
  if (tier !== tiers.compute) return { instances: read.number(countPaths) };
  const isSingle = read.text("EnvironmentType") === "SingleInstance";
  const pools = read.each(/_node_(?:group|pool)$|_(?:kubernetes|container)_cluster$/);
  const ranges = (pools.length > 0 ? pools : [read]).map((pool) => {
    const [count, min, max] = [countPaths, minPaths, maxPaths].map((paths) => (isSingle ? 1 : pool.number(paths)));
    if (pool.text("remove_default_node_pool") === "true") return [];
    const isPerZone = type === "google_container_cluster" && !pool.number("autoscaling.total_max_node_count");
    const zones = isPerZone ? (countGoogleZones(pool) ?? countGoogleZones(read) ?? 1) : 1;
    const least = min ?? (max === undefined ? (count ?? 0) : 1);
    return [clamp(count ?? 0, least, max ?? Infinity), least, max ?? count ?? 0].map((each) => each * zones);
  });
  const [instances, min = 1, max = 0] = [0, 1, 2].map((index) => total(ranges.map((range) => range[index] ?? 0)));
  // A group of a fixed size needs its bounds too, or it would scale out to its type's default.
  const hasBounds = max > min || (max === min && kind === "auto-scaling-group");
  return { instances, autoscaling: hasBounds ? { min, max, ...readScalingTarget(read) } : undefined };
}

/** A regional cluster or instance group uses three zones unless it lists them. A zonal cluster adds its own zone. */
function countGoogleZones({ resources }: LimitReader): number | undefined {
  const group = ofType(resources.slice(0, 1), /^google_(?:container_|compute_region_instance_group)/);
  const zones = new Set(valuesOf(group, "node_locations distribution_policy_zones"));
  const [location = ""] = valuesOf(ofType(group, /cluster$/), "location");
  if (/-[a-z]$/.test(location)) zones.add(location);
  return zones.size || (location || hasType(group, /region/) ? 3 : undefined);
}

function readScalingTarget(read: LimitReader): Omit<NonNullable<ImportedSizes["autoscaling"]>, "min" | "max"> {
  const inPolicy = (path: string) =>
    `target_tracking_configuration.${path} target_tracking_scaling_policy_configuration.${path}`;
  const metricPaths = `${inPolicy("predefined_metric_specification.predefined_metric_type")} profile.rule.metric_trigger.metric_name MeasureName metric_name`;
  const byCpu = read.where(
    /./,
    (one) => /cpu/i.test(one.text(metricPaths) ?? "") && !one.text(metricPaths, /^(?!.*cpu)/i),
  );
  // The higher of two thresholds adds instances.
  const percentages = byCpu.numbers(
    `${inPolicy("target_value")} profile.rule.metric_trigger.threshold UpperThreshold threshold`,
  );
  const fraction =
    read.number(`autoscaling_policy.cpu_utilization.target automatic_scaling.cpu_utilization.target_utilization
    automatic_scaling.standard_scheduler_settings.target_cpu_utilization`);
  const targetUtilization = fraction ?? Math.max(0, ...percentages.slice(0, 100)) / 100;
  if (targetUtilization > 0) return { targetUtilization };
  const byRequestsPerMinute = read.where(/./, (one) => one.text(metricPaths) === "ALBRequestCountPerTarget");
  return definedFields({ targetPerSecond: byRequestsPerMinute.number(inPolicy("target_value"), 1 / 60) });
}

export function readHealthCheck(read: LimitReader): ImportedSizes["healthCheck"] {
  const intervalMs =
    read.ms(`health_check.interval check_interval_sec interval_in_seconds probe.interval request_interval
    health_check_interval_seconds monitor_config.interval_in_seconds`);
  const failures = read.number(`health_check.unhealthy_threshold unhealthy_threshold number_of_probes probe_threshold
    probe.unhealthy_threshold failure_threshold threshold_count`);
  return intervalMs === undefined ? undefined : { intervalMs, failureThreshold: failures ?? 2 };
}

/** Returns the shards of a Redis service, and the nodes that store each of them. */
export function readRedisNodes(read: LimitReader): { readonly shards: number; readonly copies: number } {
  const shards = read.number("num_node_groups cluster_mode.num_node_groups shard_count num_shards") ?? 1;
  const paths = `replicas_per_node_group cluster_mode.replicas_per_node_group replica_count num_replicas_per_shard
    replicas_per_primary replicas_per_master`;
  const nodes = read.number("num_cache_clusters number_cache_clusters") ?? 1;
  const least = read.text("tier sku_name", /^(?:STANDARD_HA|Standard|Premium)$/) ? 2 : Math.ceil(nodes / shards);
  return { shards, copies: Math.max(least, 1 + (read.find(paths, asNumber) ?? 0)) };
}

function readTopology({ type, resources, kind }: Component, read: LimitReader): OptionalSizes {
  if (/_replication_group$|_redis_(?:instance|cluster|cache)$|memorydb/.test(type)) {
    const { shards, copies } = readRedisNodes(read);
    if (kind !== "cache") return { instances: shards, standbys: shards * (copies - 1) };
    return { instances: shards * copies, zones: read.text("multi_az_enabled tier", /true|_HA/) ? 2 : undefined };
  }
  const brokers =
    ["SINGLE_INSTANCE", "ACTIVE_STANDBY_MULTI_AZ", "CLUSTER_MULTI_AZ"].indexOf(read.text("deployment_mode") ?? "") + 1;
  if (brokers > 0) return { instances: brokers, zones: brokers };
  if (read.text("cluster_config.zone_awareness_enabled") === "true")
    return { zones: read.number("cluster_config.zone_awareness_config.availability_zone_count") ?? 2 };
  // A Multi-AZ DB cluster has a writer and two readers.
  if (read.text("db_cluster_instance_class")) return { readReplicas: 2, zones: 3 };
  const members = sumBy(ofType(resources, /_cluster_instance$/), ({ copies }) => copies);
  if (members > 0) return members > 1 ? { readReplicas: members - 1 } : { standbys: 0, zones: 1 };
  if (kind !== "relational-database") return {};
  const mode =
    read.text("multi_az settings.availability_type availability_type high_availability.mode") ??
    read.text("zone_redundant", /true/);
  const zones = /^(?:true|REGIONAL|ZoneRedundant)$/.test(mode ?? "") ? 2 : 1;
  return {
    readReplicas: total(read.numbers("read_pool_config.node_count read_replica_count")),
    ...(mode !== undefined && { zones, standbys: mode === "SameZone" ? 1 : zones - 1 }),
  };
}
